# DaybookSync::Management: the requests for an account that only daybook-server supports.

# The value types and their messages, which the server also uses.
add_library(daybook_credentials STATIC
  types/credential.cpp types/credential.h
  types/revocation.cpp types/revocation.h
  ../internal/management/credentialmessages.cpp ../internal/management/credentialmessages.h)
target_link_libraries(daybook_credentials PUBLIC daybook_protocol)

add_library(daybook_management STATIC
  accountmanagement.cpp accountmanagement.h)
target_link_libraries(daybook_management PUBLIC daybook_client daybook_credentials)
daybook_add_moc(daybook_management)
daybook_use_pch(core daybook_credentials daybook_management)
