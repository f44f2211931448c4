package org.candour.application.meetings.minutes;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;

/** How minutes show what they quote of a case's restricted answers and hidden addresses. */
enum RestrictedMinutes {
  /** Labelled for someone who may read the answer, and otherwise withheld. */
  LABELLED,
  /** The same, but a hidden address is withheld from every reader, as it is in a pack. */
  DOWNLOADED,
  /** Withheld, for a copy that is used elsewhere. */
  WITHHELD;

  List<MinutesPart> apply(List<MinutesPart> parts, MinutesGenerator minutes) {
    if (parts.isEmpty()) {
      return parts;
    }
    OtherCasesWords others =
        this == DOWNLOADED
            ? OtherCasesWords.inDownload(minutes)
            : OtherCasesWords.onPage(minutes, parts.stream().map(MinutesPart::text).toList());
    return parts.stream().map(part -> without(others, inOwnCase(part, minutes))).toList();
  }

  private static MinutesPart without(OtherCasesWords others, MinutesPart part) {
    return others.inNotes().isEmpty()
        ? part
        : reworded(part, others.inRecord()::withholdFrom, others.inNotes()::withholdFrom);
  }

  private MinutesPart inOwnCase(MinutesPart part, MinutesGenerator minutes) {
    RequestContext request = minutes.request();
    return minutes.meeting().items().stream()
        .filter(item -> item.item().equals(part.id()))
        .findFirst()
        .map(item -> inOwnCase(part, request.load(item.caseId()), request.person()))
        .orElse(part);
  }

  private MinutesPart inOwnCase(MinutesPart part, LoadedCase loaded, PersonId reader) {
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
        switch (this) {
          case LABELLED -> fromReader;
          case DOWNLOADED -> RestrictedWords.union(Stream.of(all.onlyAddresses(), fromReader));
          case WITHHELD -> RestrictedWords.union(Stream.of(sentences, fromReader));
        };
    UnaryOperator<String> shown = text -> sentences.labelIn(hidden.withholdFrom(text));
    return reworded(part, shown, shown);
  }

  private static MinutesPart reworded(
      MinutesPart part, UnaryOperator<String> recorded, UnaryOperator<String> notes) {
    return new MinutesPart(
        part.id(),
        part.position(),
        recorded.apply(part.title()),
        reworded(part.passages(), recorded),
        reworded(part.now(), recorded),
        notes.apply(part.text()),
        part.by(),
        part.kept());
  }

  /** Knows every kind of passage in the minutes, and refuses to pass any other. */
  private static Passage reworded(Passage passage, UnaryOperator<String> shown) {
    if (passage instanceof Passage.Table table) {
      return reworded(table, shown);
    }
    if (passage instanceof Passage.Panel panel) {
      return new Passage.Panel(panel.title(), panel.detail(), reworded(panel.passages(), shown));
    }
    if (passage instanceof Passage.Labelled labelled) {
      return new Passage.Labelled(
          labelled.rows().stream()
              .map(
                  row ->
                      new Passage.Labelled.Row(
                          row.label(), row.bold(), row.note(), reworded(row.passages(), shown)))
              .toList());
    }
    if (passage instanceof Passage.Answer answer) {
      return new Passage.Answer(answer.question(), shown.apply(answer.text()));
    }
    if (passage instanceof Passage.Urgent urgent) {
      return new Passage.Urgent(shown.apply(urgent.text()));
    }
    // An outcome is the policy's own wording, and a run-in is a member's name and post.
    return passage instanceof Passage.Outcome || passage instanceof Passage.RunIn
        ? passage
        : new Passage.Words(shown.apply(((Passage.Words) passage).text()));
  }

  private static List<Passage> reworded(List<Passage> passages, UnaryOperator<String> shown) {
    return passages.stream().map(passage -> reworded(passage, shown)).toList();
  }

  private static Passage reworded(Passage.Table table, UnaryOperator<String> shown) {
    UnaryOperator<TableLayout.Cell> inCell =
        cell ->
            new TableLayout.Cell(
                shown.apply(cell.text()), shown.apply(cell.note()), cell.emphasis(), cell.part());
    return new Passage.Table(
        table.name(),
        table.heads(),
        table.rows().stream().map(row -> row.stream().map(shown).toList()).toList(),
        table.totalled(),
        new TableLayout(
            table.layout().columns(),
            table.layout().rows().stream()
                .map(
                    row ->
                        new TableLayout.Row(row.kind(), row.cells().stream().map(inCell).toList()))
                .toList()));
  }
}
