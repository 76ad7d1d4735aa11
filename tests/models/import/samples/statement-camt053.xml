<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02">
 <BkToCstmrStmt>
  <Stmt>
   <Acct><Id><IBAN>DE00000000000000000000</IBAN></Id></Acct>
   <Ntry>
    <Amt Ccy="EUR">58.20</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2026-02-13</Dt></BookgDt><AcctSvcrRef>REF0001</AcctSvcrRef>
    <NtryDtls><TxDtls><RltdPties><Cdtr><Nm>Test Utility</Nm></Cdtr></RltdPties><RmtInf><Ustrd>Water</Ustrd></RmtInf></TxDtls></NtryDtls>
   </Ntry>
   <Ntry>
    <Amt Ccy="EUR">1940.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2026-02-16</Dt></BookgDt><AcctSvcrRef>REF0002</AcctSvcrRef>
    <NtryDtls><TxDtls><RltdPties><Dbtr><Nm>Test Company</Nm></Dbtr></RltdPties><RmtInf><Ustrd>Salary</Ustrd></RmtInf></TxDtls></NtryDtls>
   </Ntry>
   <Ntry>
    <Amt Ccy="EUR">9.90</Amt><CdtDbtInd>DBIT</CdtDbtInd><Sts>PDNG</Sts><BookgDt><Dt>2026-02-17</Dt></BookgDt><AcctSvcrRef>REF0003</AcctSvcrRef>
    <NtryDtls><TxDtls><RltdPties><Cdtr><Nm>Test Kiosk</Nm></Cdtr></RltdPties><RmtInf><Ustrd>Ticket</Ustrd></RmtInf></TxDtls></NtryDtls>
   </Ntry>
  </Stmt>
 </BkToCstmrStmt>
</Document>
