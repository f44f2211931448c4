package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.request.ReadableProtections;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.domain.rule.Reason;
import org.candour.engine.protections.RestrictedWords;

/**
 * Words the refusal of a text that quotes a restricted answer or gives a hidden address. It names
 * only words whose source the author may read, and gives no cause if there are none.
 */
public record RestrictedTextRefusal(RequestContext request) {
  private static final String QUOTES = "quotes an answer that an agency has restricted";
  private static final String GIVES_ADDRESS = "gives a hidden address";

  /**
   * Returns the reason for refusing a text.
   *
   * @param subject what the message calls the text, such as "This"
   */
  public Reason of(Reason.Kind kind, String field, String subject, String text, SearchScope scope) {
    return of(kind, field, subject, text, scope.own().keySet());
  }

  /** Returns the reason for refusing a text that gives an address which these cases hide. */
  Reason ofPlaces(String field, String text, List<String> hiding) {
    List<CaseRow> cases = hiding.stream().flatMap(id -> request.caseById(id).stream()).toList();
    return of(Reason.Kind.INPUT, field, "This", text, cases);
  }

  private Reason of(
      Reason.Kind kind, String field, String subject, String text, Collection<CaseRow> cases) {
    IndexedText indexed = new IndexedText(text);
    ReadableProtections readable = new ReadableProtections(request, request.person());
    List<Hit> hits = new ArrayList<>();
    Optional<String> allowableIn = Optional.empty();
    boolean quotes = false;
    boolean givesAddress = false;
    for (CaseRow row : cases) {
      RestrictedWords words = readable.in(row.id());
      List<Hit> sentences = indexed.quotationsOf(words.withoutAddresses());
      hits.addAll(sentences);
      List<Hit> places = Hit.withoutOverlaps(indexed.quotationsOf(words.onlyAddresses()));
      hits.addAll(places);
      quotes |= !sentences.isEmpty();
      givesAddress |= !places.isEmpty();
      boolean onlyStreets =
          indexed.quotationsOf(words.onlyAddresses().distinctive()).isEmpty()
              && places.stream().anyMatch(place -> words.isPartOfAddress(place.in(text)));
      if ((!sentences.isEmpty() || onlyStreets) && request.caller().inBusinessUnit()) {
        allowableIn = Optional.of(row.reference());
      }
    }
    boolean named = !hits.isEmpty();
    String problem =
        named
            ? " "
                + cause(quotes, givesAddress)
                + ": "
                + DisclosureGate.listed(Hit.withoutOverlaps(hits), text)
            : " cannot be shared as it is written.";
    String remedy =
        named ? RestrictedWords.REMEDY : "Reword it, or ask the business unit for help.";
    return new Reason(
        kind,
        subject + problem,
        Optional.of(remedy),
        Optional.empty(),
        Optional.of(field),
        allowableIn);
  }

  private static String cause(boolean quotes, boolean givesAddress) {
    if (!quotes) {
      return GIVES_ADDRESS;
    }
    return givesAddress ? QUOTES + " and " + GIVES_ADDRESS : QUOTES;
  }
}
