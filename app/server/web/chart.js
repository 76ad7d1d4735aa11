// Draws the daily values that the server has computed.

import {element} from './dom.js';
import {tr} from './text.js';
import {formatDate} from './values.js';

/**
 * Returns a chart with a dot for each mean, or a bar for each total. Returns nothing if no day has a value.
 * @param {Card} card
 * @param {string} color
 */
export function dailyChart({chart: {name, isMean, days}, firstDay, day}, color) {
  const points = days.flatMap(point => point ?? []).sort((a, b) => a.number - b.number);
  if (!points.some(({number}) => isMean || number !== 0))
    return undefined;
  const [lowest, highest] = [points[0], points[points.length - 1]];
  const bottom = isMean ? lowest.number : Math.min(lowest.number, 0);
  const top = isMean ? highest.number : Math.max(highest.number, 0);
  /** @param {number} number */
  const percentOf = number => top === bottom ? 50 : 100 * (number - bottom) / (top - bottom);

  const columns = days.map(point => {
    const mark = point && element('span', {className: isMean ? 'dot' : 'bar'});
    if (point && mark) {
      mark.style.backgroundColor = color;
      mark.style.bottom = `${percentOf(isMean ? point.number : Math.min(point.number, 0))}%`;
      if (!isMean)
        mark.style.height = `${Math.abs(percentOf(point.number) - percentOf(0))}%`;
    }
    return element('div', {}, mark ?? undefined);
  });
  const plot = element('div', {className: 'plot'}, ...columns);
  plot.setAttribute('aria-hidden', 'true');
  const range = lowest.text === highest.text ? lowest.text : tr('range', lowest.text, highest.text);
  /** @param {string} date */
  const dateLabel = date => element('small', {}, formatDate(date, {month: 'short', day: 'numeric'}));
  return element('figure', {className: 'chart'},
    element('figcaption', {className: 'hint'}, [name, tr(isMean ? 'dailyMean' : 'dailyTotal', range)].filter(Boolean).join(' · ')),
    plot,
    element('div', {className: 'axis'}, dateLabel(firstDay), dateLabel(day)));
}
