#include "models/items/rowcounter.h"

#include <algorithm>

namespace daybook {

using namespace std::chrono_literals;

namespace {

/// Long enough for the rows that are known to be painted, and for several changes to be one.
constexpr Milliseconds countDelay = 100ms;
/// After a count there is none for this many times as long as it took, however long the list is.
constexpr int restFactor = 20;
constexpr Milliseconds longestRest = 5s;

} // namespace

EntryCounter::EntryCounter(const EntrySource &source, EntryWindow &window, QObject *parent)
    : QObject(parent),
      m_source(source),
      m_window(window)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &EntryCounter::countPiece);
}

void EntryCounter::reset(const EntryFilter &filter)
{
    m_timer.stop();
    m_filter = filter;
    m_counting = false;
    m_again = false;
    m_rest = {};
}

void EntryCounter::countSoon()
{
    if (m_counting) {
        m_again = true;
    } else if (!m_timer.isActive()) {
        const Milliseconds rested(m_sinceEnd.isValid() ? m_sinceEnd.elapsed() : 0);
        m_timer.start(std::max(countDelay, m_rest - rested));
    }
}

void EntryCounter::countNow()
{
    while ((m_counting || m_timer.isActive()) && countPiece()) {
    }
}

void EntryCounter::countAnew(Milliseconds delay)
{
    m_counting = false;
    m_timer.start(delay);
}

bool EntryCounter::countPiece()
{
    if (!m_counting) {
        tellRowsFound(); // of a count that was given up
        m_counting = true;
        m_again = false;
        m_cost = {};
        m_window.setCounted({});
    }
    QElapsedTimer timer;
    timer.start();
    const EntryWindow::Mark from = m_window.counted();
    const std::optional<EntryWindow::Mark> to = m_window.markBelow(from);
    const auto piece = m_source.measure(m_filter, from.last, to ? 2 * pieceLength : pieceLength,
                                        to ? to->last : std::nullopt);
    m_cost += std::chrono::nanoseconds(timer.nsecsElapsed());
    m_timer.start(piece ? 0ms : failureRest);
    if (!piece) {
        tellRowsFound();
        Q_EMIT failed(piece.error());
    } else if (to) {
        compare(from, *to, *piece);
    } else {
        goOn(from, *piece);
    }
    return bool(piece);
}

void EntryCounter::compare(const EntryWindow::Mark &from, const EntryWindow::Mark &to,
                           const EntryStretch &piece)
{
    const int known = to.rows - from.rows;
    const int found = static_cast<int>(piece.count);
    if (found == 2 * pieceLength) { // which of the rows known below these are, nobody can tell
        const EntryWindow::Mark reached{from.rows + found, piece.last};
        Q_EMIT differenceFound(from, known, std::max(known, found));
        m_window.addMark(reached);
        m_window.setCounted(reached);
        return;
    }
    m_window.setCounted(to);
    if (found != known)
        Q_EMIT differenceFound(from, known, found);
    if (!to.last)
        end();
}

/// A view pays for new rows with a walk over all it has. Therefore the longer the list, the more of them are
/// told at once.
void EntryCounter::goOn(const EntryWindow::Mark &from, const EntryStretch &piece)
{
    const EntryWindow::Mark reached{from.rows + static_cast<int>(piece.count),
                                    piece.last ? piece.last : from.last};
    m_window.setCounted(reached);
    if (piece.last)
        m_window.addMark(reached);
    const bool isEnd = piece.count < pieceLength;
    if (isEnd || reached.rows - m_window.size() >= m_window.size() / 4)
        tellRowsFound();
    if (isEnd)
        end();
}

void EntryCounter::tellRowsFound()
{
    if (const int count = m_window.counted().rows - m_window.size(); count > 0)
        Q_EMIT rowsFound(count);
}

void EntryCounter::end()
{
    m_timer.stop();
    m_window.setEndKnown();
    m_window.setCounted({});
    m_counting = false;
    m_rest = std::min(std::chrono::ceil<Milliseconds>(m_cost) * restFactor, longestRest);
    m_sinceEnd.start();
    if (m_again)
        countSoon();
    Q_EMIT ended();
}

} // namespace daybook
