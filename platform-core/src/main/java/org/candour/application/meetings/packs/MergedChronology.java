package org.candour.application.meetings.packs;

import static org.candour.application.meetings.packs.ChronologyTable.with;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Chronology;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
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

  /** One entry in an agency's chronology. */
  private record AgencyEntry(String agency, Map<String, Value> entry) {}

  Stream<PackedPart> all() {
    return Stream.concat(
        chronology().stream(),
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
        .map(merged -> part(paper.paper().id(), paper.paper().name(), from, lines(merged)));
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

  private Optional<PackedPart> chronology() {
    Map<String, String> columns = new LinkedHashMap<>();
    List<AgencyEntry> entries = new ArrayList<>();
    Set<Long> from = new TreeSet<>();
    RestrictedContent restricted = RestrictedContent.in(of.view().history());
    for (KnownEntry known : Journal.of(of.view().history()).asOf(of.made()).known()) {
      if (known.isActive()
          && known.event() instanceof StepDone done
          && done.review().equals(of.review().review())) {
        for (Field field : chronologies(done.step())) {
          from.add(known.sequence());
          field.parts().forEach(part -> columns.put(part.field().id(), part.field().label()));
          if (!of.takenBack().contains(known.sequence())) {
            entries.addAll(entries(done, field, restricted.covers(known.sequence(), field.id())));
          }
        }
      }
    }
    entries.sort(Comparator.comparing(AgencyEntry::entry, Chronology.IN_ORDER));
    List<String> ids = List.copyOf(columns.keySet());
    int at = ids.indexOf(Chronology.DAY) + 1;
    return entries.isEmpty()
        ? Optional.empty()
        : Optional.of(
            part(
                "chronology",
                NAME,
                from,
                new ChronologyTable(
                    with(List.copyOf(columns.values()), at, AGENCY),
                    entries.stream().map(agencyEntry -> line(agencyEntry, ids, at)).toList())));
  }

  private List<Field> chronologies(String step) {
    return Paper.questions(step, of.review().type()).stream()
        .map(PathwayQuestion::field)
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .toList();
  }

  private List<AgencyEntry> entries(StepDone done, Field field, boolean restricted) {
    String agency =
        done.agency().map(of::agency).orElse("") + (restricted ? RestrictedContent.LABEL : "");
    return Optional.ofNullable(done.answers().get(field.id())).map(Value::open).stream()
        .filter(Value.Rows.class::isInstance)
        .flatMap(rows -> ((Value.Rows) rows).rows().stream())
        .map(of.view().seenSubjects()::worded)
        .map(entry -> new AgencyEntry(agency, entry))
        .toList();
  }

  private static ChronologyTable.Line line(AgencyEntry agencyEntry, List<String> columns, int at) {
    List<String> cells =
        columns.stream()
            .map(
                id ->
                    Optional.ofNullable(agencyEntry.entry().get(id))
                        .map(Value::displayText)
                        .orElse(""))
            .toList();
    return new ChronologyTable.Line(
        Chronology.day(agencyEntry.entry()),
        agencyEntry.agency(),
        with(cells, at, agencyEntry.agency()));
  }

  private PackedPart part(String id, String name, Set<Long> from, ChronologyTable lines) {
    List<Passage> passages = List.of(lines.table(name, of.unsafe()));
    return of.part(
        "paper/" + of.review().review() + "/" + id + "/" + of.lastChange(from),
        name,
        "From all agencies, earliest first",
        of.omitted(from),
        passages);
  }
}
