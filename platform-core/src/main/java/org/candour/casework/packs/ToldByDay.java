package org.candour.casework.packs;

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
import org.candour.criteria.Value;
import org.candour.engine.Engine;
import org.candour.engine.access.Drawn;
import org.candour.engine.access.Merged;
import org.candour.engine.access.PaperStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.form.Ask;
import org.candour.form.Chronology;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.journal.Entry;
import org.candour.journal.Happening.StepDone;
import org.candour.pathway.Paper;
import org.candour.printing.Passage;
import org.candour.time.When;

/**
 * Merges all agencies' accounts into date order. Covers the chronologies that the policy asks for
 * and the policy's papers that merge entries.
 */
record ToldByDay(AsMade of) {
  private static final String NAME = "What happened, by day";
  private static final String AGENCY = "Agency";

  /** One entry in an agency's chronology. */
  private record Told(String agency, Map<String, Value> entry) {}

  Stream<PackedPart> all() {
    return Stream.concat(
        chronology().stream(),
        merging().filter(paper -> !isChronology(paper.paper())).flatMap(p -> merged(p).stream()));
  }

  /** Returns the policy's merging papers that the reader may see. */
  Stream<PaperStanding> merging() {
    return of.view().papers().stream()
        .filter(paper -> paper.review().equals(of.review().review()))
        .filter(paper -> paper.paper().merges().isPresent() && paper.against().isEmpty());
  }

  private boolean isChronology(Paper paper) {
    return paper
        .merged(of.review().type())
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .isPresent();
  }

  private Optional<PackedPart> merged(PaperStanding paper) {
    Set<Long> from =
        Engine.drawn(of.view().history(), of.review(), paper.paper(), of.made()).stream()
            .map(Drawn::place)
            .collect(Collectors.toCollection(TreeSet::new));
    List<Entry> standing =
        of.view().history().stream()
            .filter(entry -> !of.takenBack().contains(entry.place()))
            .toList();
    return Engine.merged(standing, of.review(), paper.paper(), of.made())
        .filter(merged -> !merged.lines().isEmpty())
        .map(merged -> part(paper.paper().id(), paper.paper().name(), from, lines(merged)));
  }

  private ByDay lines(Merged merged) {
    int at = merged.by() + 1;
    return new ByDay(
        with(merged.columns(), at, AGENCY),
        merged.lines().stream()
            .map(
                line -> {
                  String agency = line.agency().map(of::agency).orElse("");
                  return new ByDay.Line(
                      line.when().map(When::day), agency, with(line.cells(), at, agency));
                })
            .toList());
  }

  private Optional<PackedPart> chronology() {
    Map<String, String> columns = new LinkedHashMap<>();
    List<Told> told = new ArrayList<>();
    Set<Long> from = new TreeSet<>();
    for (KnownEntry known : KnownEntry.upTo(of.made(), of.view().history())) {
      if (known.stands()
          && known.what() instanceof StepDone done
          && done.review().equals(of.review().review())) {
        for (Field field : chronologies(done.step())) {
          from.add(known.place());
          field.parts().forEach(part -> columns.put(part.field().id(), part.field().label()));
          if (!of.takenBack().contains(known.place())) {
            told.addAll(told(done, field));
          }
        }
      }
    }
    told.sort(Comparator.comparing(Told::entry, Chronology.IN_ORDER));
    List<String> ids = List.copyOf(columns.keySet());
    int at = ids.indexOf(Chronology.DAY) + 1;
    return told.isEmpty()
        ? Optional.empty()
        : Optional.of(
            part(
                "chronology",
                NAME,
                from,
                new ByDay(
                    with(List.copyOf(columns.values()), at, AGENCY),
                    told.stream().map(one -> line(one, ids, at)).toList())));
  }

  private List<Field> chronologies(String step) {
    return Paper.asks(step, of.review().type()).stream()
        .map(Ask::field)
        .filter(field -> field.kind() == FieldKind.CHRONOLOGY)
        .toList();
  }

  private List<Told> told(StepDone done, Field field) {
    String agency = done.agency().map(of::agency).orElse("");
    return Optional.ofNullable(done.answers().get(field.id())).map(Value::open).stream()
        .filter(Value.Rows.class::isInstance)
        .flatMap(rows -> ((Value.Rows) rows).rows().stream())
        .map(entry -> new Told(agency, entry))
        .toList();
  }

  private static ByDay.Line line(Told told, List<String> columns, int at) {
    List<String> cells =
        columns.stream()
            .map(id -> Optional.ofNullable(told.entry().get(id)).map(Value::words).orElse(""))
            .toList();
    return new ByDay.Line(
        Chronology.day(told.entry()), told.agency(), with(cells, at, told.agency()));
  }

  private PackedPart part(String id, String name, Set<Long> from, ByDay lines) {
    List<Passage> passages = List.of(lines.table(name));
    return of.part(
        "paper/" + of.review().review() + "/" + id + "/" + of.last(from),
        name,
        "As all agencies tell it, the earliest first",
        of.without(from),
        passages);
  }

  private static List<String> with(List<String> cells, int at, String one) {
    List<String> all = new ArrayList<>(cells);
    all.add(at, one);
    return all;
  }
}
