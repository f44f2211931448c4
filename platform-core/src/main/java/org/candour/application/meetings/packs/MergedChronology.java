package org.candour.application.meetings.packs;

import static org.candour.application.meetings.packs.ChronologyTable.with;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.family.ChronologyEvent;
import org.candour.application.cases.papers.EventOrder;
import org.candour.application.cases.papers.PaperChronology;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.form.RepeatedRows;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.pathway.Paper;
import org.candour.domain.time.EventTime;
import org.candour.engine.PaperEngine;
import org.candour.engine.access.MergedTable;
import org.candour.engine.access.PaperSource;
import org.candour.engine.access.PaperStatus;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Merges all agencies' accounts into date order. Covers the chronologies that the policy asks for
 * and the policy's papers that merge entries.
 */
record MergedChronology(PackReviewSnapshot of) {
  private static final String NAME = "Merged chronology";
  private static final String AGENCY = "Agency";

  Stream<PackedPart> all() {
    return Stream.concat(
        chronology(),
        mergingPapers()
            .filter(paper -> !isChronology(paper.paper()))
            .flatMap(paperStatus -> merged(paperStatus).stream()));
  }

  /** Returns the policy's merging papers that the reader may see. */
  Stream<PaperStatus> mergingPapers() {
    return of.view().papers().stream()
        .filter(paper -> paper.review().equals(of.review().review()))
        .filter(paper -> paper.paper().merges().isPresent() && paper.against().isEmpty());
  }

  private boolean isChronology(Paper paper) {
    return paper
        .mergedField(of.review().type())
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .isPresent();
  }

  private Optional<PackedPart> merged(PaperStatus paper) {
    Set<Long> from =
        of.sources(paper.paper()).stream()
            .map(PaperSource::sequence)
            .collect(Collectors.toCollection(TreeSet::new));
    List<JournalEntry> activeEntries =
        of.view().history().stream()
            .filter(entry -> !of.takenBack().contains(entry.sequence()))
            .toList();
    return PaperEngine.mergedRows(
            activeEntries, of.review(), paper.paper(), of.made(), of.view().seenSubjects())
        .filter(merged -> !merged.lines().isEmpty())
        .map(
            merged ->
                part(
                    paper.paper().id(),
                    paper.paper().name(),
                    from,
                    lines(merged).table(paper.paper().name(), of.unsafe())))
        .map(part -> part.with(OnlineDetails.holding(rowCounts(paper.paper(), from))));
  }

  /** Counts the rows that the reader may see in each of these entries. */
  private Map<Long, Integer> rowCounts(Paper paper, Set<Long> from) {
    Map<Long, Integer> counts = new HashMap<>();
    for (KnownEntry known : Journal.of(of.view().history()).asOf(of.made()).active().toList()) {
      if (from.contains(known.sequence()) && known.event() instanceof StepDone done) {
        paper
            .mergedField(of.review().type())
            .ifPresent(field -> counts.put(known.sequence(), rows(done, field).rows().size()));
      }
    }
    return counts;
  }

  private ChronologyTable lines(MergedTable merged) {
    int at = merged.by() + 1;
    return new ChronologyTable(
        with(merged.columns(), at, AGENCY),
        merged.lines().stream()
            .map(
                line -> {
                  String agency = line.agency().map(of::agency).orElse("");
                  return new ChronologyTable.Line(
                      line.when().map(EventTime::day), agency, with(line.cells(), at, agency));
                })
            .toList());
  }

  /** Returns it in order of time, and in the order that older packs keep. */
  private Stream<PackedPart> chronology() {
    List<ChronologyEvent> entries = new ArrayList<>();
    Set<Long> from = new TreeSet<>();
    Map<Long, Integer> counts = new HashMap<>();
    RestrictedContent restricted = RestrictedContent.in(of.view().history());
    RepeatedRows repeats = new RepeatedRows();
    boolean withheld = false;
    for (KnownEntry known : Journal.of(of.view().history()).asOf(of.made()).known()) {
      if (known.isActive()
          && known.event() instanceof StepDone done
          && done.review().equals(of.review().review())) {
        for (Field field : chronologies(done.step())) {
          from.add(known.sequence());
          boolean marked = restricted.covers(known.sequence(), field.id());
          Value.Rows rows = rows(done, field);
          withheld |= marked && rows.rows().isEmpty();
          if (!of.takenBack().contains(known.sequence())) {
            counts.merge(known.sequence(), rows.rows().size(), Integer::sum);
            String agency = done.agency().orElse("");
            String name =
                done.agency().map(of::agency).orElse("") + (marked ? RestrictedContent.LABEL : "");
            repeats
                .additions(agency, rows)
                .forEach(row -> entries.add(new ChronologyEvent(agency, name, field, row)));
          }
        }
      }
    }
    if (entries.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
            chronology(entries, from, withheld, EventOrder.BY_TIME),
            chronology(entries, from, withheld, EventOrder.BY_LEADING_FIGURES)
                .usedAs(PackedPart.Use.LEFT_OUT))
        .map(part -> part.with(new OnlineDetails(OptionalLong.empty(), counts, onScreen(part))));
  }

  private static List<Passage> onScreen(PackedPart chronology) {
    return chronology.passages().stream()
        .map(
            passage ->
                passage instanceof Passage.Table table
                    ? PaperChronology.withMarksJoined(table)
                    : passage)
        .toList();
  }

  private PackedPart chronology(
      List<ChronologyEvent> entries, Set<Long> from, boolean withheld, EventOrder order) {
    String id = "chronology" + (order == EventOrder.BY_TIME ? PackedPart.BY_TIME : "");
    Passage.Table table =
        new PaperChronology(of.subjects(), of.view().seenSubjects(), of.unsafe(), order)
            .withNotes(NAME, entries);
    PackedPart part = part(id, NAME, from, table).as(PackedPart.Kind.CHRONOLOGY);
    return withheld
        ? part.with(List.of(table, new Passage.Note("Some events are withheld from this copy.")))
        : part;
  }

  private List<Field> chronologies(String step) {
    return Paper.questions(step, of.review().type()).stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .toList();
  }

  private static Value.Rows rows(StepDone done, Field field) {
    return done.answers().getOrDefault(field.id(), new Value.NotKnown()).open()
            instanceof Value.Rows rows
        ? rows
        : new Value.Rows(List.of());
  }

  /** Readers may know different things of the subjects, which the bold rows and the heads show. */
  private PackedPart part(String id, String name, Set<Long> from, Passage.Table table) {
    Stream<List<String>> ofSubjects =
        table.layout().rows().stream()
            .filter(row -> row.cells().get(0).isBold())
            .map(TableLayout.Row::texts);
    return of.part(
        "paper/" + of.review().review() + "/" + id + "/" + of.lastChange(from),
        name,
        "From all agencies, earliest first",
        of.omitted(from)
            + PackedPart.compiled(
                List.of(new Passage.Table("", table.heads(), ofSubjects.toList()))),
        List.of(table));
  }
}
