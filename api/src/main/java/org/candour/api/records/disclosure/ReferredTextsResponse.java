package org.candour.api.records.disclosure;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.common.disclosure.ReferredText;
import org.candour.application.common.identifiers.IdentifierMatch;

/** The shared texts that the caller has to check. */
public record ReferredTextsResponse(List<Row> texts) implements JsonResponse {
  static ReferredTextsResponse of(List<ReferredText> texts) {
    return new ReferredTextsResponse(texts.stream().map(Row::of).toList());
  }

  /** A journal entry, and the case or referral that it matches. */
  public record Row(
      String item,
      String where,
      Optional<String> reference,
      Optional<String> body,
      Optional<String> meeting,
      long place,
      String author,
      LocalDate recordedOn,
      Optional<String> matchedCase,
      Optional<String> matchedReferral,
      Optional<String> fileName,
      List<IdentifierMatch> matches,
      boolean withheld) {
    static Row of(ReferredText text) {
      Optional<String> matched = Optional.of(text.matched().reference());
      boolean isReferral = text.matched().referral();
      return new Row(
          text.id(),
          text.where(),
          text.record(),
          Optional.of(text.task().body()).filter(body -> !body.isEmpty()),
          text.meeting(),
          text.task().sequence(),
          text.author(),
          text.day(),
          isReferral ? Optional.empty() : matched,
          isReferral ? matched : Optional.empty(),
          text.file(),
          text.matches(),
          text.withheld());
    }
  }
}
