package org.candour.application.reporting.late;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.disclosure.DisclosureCheck;
import org.candour.application.common.disclosure.SearchScope;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.request.RequestContext;

/**
 * Runs the name check over a whole list: once for each case quoted, and once for all the others.
 */
final class QuoteCheck {
  private final DisclosureCheck check;
  private final Set<Quote> identifying = new HashSet<>();

  QuoteCheck(RequestContext request, Stream<Quote> quotes, SearchScope.Others others) {
    check = new DisclosureCheck(request);
    List<Quote> typed = quotes.filter(Quote::needsCheck).distinct().toList();
    CaseLoader cases = request.data().cases();
    typed.stream()
        .filter(quote -> quote.from().isPresent())
        .collect(Collectors.groupingBy(quote -> quote.from().orElseThrow()))
        .forEach(
            (row, own) ->
                search(
                    own,
                    SearchScope.of(
                        Map.of(row, cases.identifiersOf(row)), SearchScope.Others.NONE)));
    if (!typed.isEmpty()) {
      search(typed, SearchScope.of(Map.of(), others));
    }
  }

  /** Someone who can write in a case could try names there, so only what they can read counts. */
  private void search(List<Quote> quotes, SearchScope scope) {
    List<DisclosureCheck.Matches> found =
        check.search(quotes.stream().map(Quote::text).toList(), scope);
    for (int i = 0; i < quotes.size(); i++) {
      DisclosureCheck.Matches matches = found.get(i);
      boolean clear = quotes.get(i).readsSource() ? matches.shown().isEmpty() : matches.isEmpty();
      if (!clear || matches.restricted()) {
        identifying.add(quotes.get(i));
      }
    }
  }

  String print(Quote quote) {
    return identifying.contains(quote) ? quote.fallback() : quote.text().strip();
  }
}
