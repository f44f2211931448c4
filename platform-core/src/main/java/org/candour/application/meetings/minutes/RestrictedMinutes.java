package org.candour.application.meetings.minutes;

import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;

/** How the minutes of a case's item show what they quote of its restricted answers. */
enum RestrictedMinutes {
  /** Labelled for someone who may read the answer, and otherwise withheld. */
  LABELLED,
  /** Withheld, for a copy that is used elsewhere. */
  WITHHELD;

  MinutesPart apply(MinutesPart part, MinutesGenerator minutes) {
    RequestContext request = minutes.request();
    return minutes.meeting().items().stream()
        .filter(item -> item.item().equals(part.id()))
        .findFirst()
        .map(item -> apply(part, request.load(item.caseId()), request.person()))
        .orElse(part);
  }

  private MinutesPart apply(MinutesPart part, LoadedCase loaded, PersonId reader) {
    RestrictedWords all = RestrictedContent.in(loaded.caseFile().journal()).words();
    if (all.isEmpty()) {
      return part;
    }
    RestrictedWords sentences = all.withoutAddresses();
    RestrictedWords fromReader =
        AccessEngine.visibility(loaded.caseFile(), loaded.assessment(), reader)
            .restricted()
            .words();
    RestrictedWords hidden =
        this == WITHHELD ? RestrictedWords.union(Stream.of(sentences, fromReader)) : fromReader;
    UnaryOperator<String> shown = text -> sentences.labelIn(hidden.withholdFrom(text));
    return new MinutesPart(
        part.id(),
        part.title(),
        part.passages().stream().map(passage -> reworded(passage, shown)).toList(),
        part.now().stream().map(passage -> reworded(passage, shown)).toList(),
        shown.apply(part.text()),
        part.by(),
        part.kept());
  }

  private static Passage reworded(Passage passage, UnaryOperator<String> shown) {
    if (passage instanceof Passage.Table table) {
      return new Passage.Table(
          table.name(),
          table.heads(),
          table.rows().stream().map(row -> row.stream().map(shown).toList()).toList(),
          table.totalled());
    }
    return passage instanceof Passage.Answer answer
        ? new Passage.Answer(answer.question(), shown.apply(answer.text()))
        : passage;
  }
}
