package org.candour.engine.access;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.criteria.Value;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.ruling.KnownEntry;
import org.candour.form.Ask;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.pathway.Paper;
import org.candour.pathway.Step;

/**
 * Compiles a paper's content from the effective entries of a journal, either the whole journal or
 * the part that one user may see.
 */
public record Drawing(Paper paper, ReviewStanding review, List<Entry> journal, Instant at) {
  static Stream<KnownEntry> entries(ReviewStanding review, List<Entry> journal, Instant at) {
    return KnownEntry.upTo(at, journal).stream()
        .filter(KnownEntry::stands)
        .filter(known -> Drawn.reviewOf(known.what()).equals(Optional.of(review.review())));
  }

  private List<KnownEntry> entries() {
    return entries(review, journal, at)
        .filter(known -> Drawn.stepOf(known.what()).map(paper.drawnFrom()::contains).orElse(false))
        .sorted(Comparator.comparing(known -> known.happened().start()))
        .toList();
  }

  /** Returns the entries that the paper is compiled from, in order of occurrence. */
  public List<Drawn> drawn() {
    return entries().stream().map(this::drawn).toList();
  }

  /** Returns the rows that the paper merges, earliest first, or empty if it merges none. */
  public Optional<Merged> merged() {
    return paper.merges().map(merge -> Merged.of(merge, paper.merged(review.type()), entries()));
  }

  private Drawn drawn(KnownEntry known) {
    String step = Drawn.stepOf(known.what()).orElseThrow();
    return new Drawn(
        known.place(),
        step,
        review.type().step(step).map(Step::name).orElse(review.type().name()),
        Drawn.agencyOf(known.what()),
        known.happened(),
        Drawn.cameTo(known.what(), review.type().step(step)),
        lines(step, known.what()));
  }

  /** A question shown in the merged table is not repeated under each entry. */
  private boolean isMerged(String question) {
    return paper.merges().filter(merge -> merge.question().equals(question)).isPresent();
  }

  private List<Drawn.Line> lines(String step, Happening what) {
    Map<String, Value> answers = what.answers();
    return Paper.asks(step, review.type()).stream()
        .map(Ask::field)
        .filter(field -> answers.containsKey(field.id()) && !isMerged(field.id()))
        .map(field -> line(field, answers.getOrDefault(field.id(), new Value.NotKnown())))
        .toList();
  }

  private static Drawn.Line line(Field field, Value value) {
    return new Drawn.Line(
        field.label(),
        field.words(value),
        field.kind() == FieldKind.CHRONOLOGY && value.open() instanceof Value.Rows rows
            ? Optional.of(Merged.of(field, rows))
            : Optional.empty());
  }
}
