package org.candour.casework.scrutiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.body.Actor;
import org.candour.casework.command.Command;
import org.candour.casework.command.Period;
import org.candour.casework.people.PartnershipJournal;
import org.candour.casework.request.Readings;
import org.candour.casework.request.Request;
import org.candour.casework.request.StoredCase;
import org.candour.casework.store.CaseRow;
import org.candour.casework.store.Ids;
import org.candour.casework.store.ReadKind;
import org.candour.engine.Engine;
import org.candour.engine.scrutiny.ReviewFigures;
import org.candour.engine.scrutiny.Sample;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.journal.Entry;
import org.candour.journal.Happening.SampleDrawn;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * Draws and reads audit samples within one transaction.
 *
 * <p>Samples are entries in the partnership's own journal, visible to its scrutineer and business
 * unit. A case in which the reader has a conflict of interest is not named, and figures that could
 * reveal it are withheld (see {@link SampleFigures}).
 */
public record Samples(Request request) {

  /** Returns whether the caller may see samples. */
  boolean areSeen() {
    return request.caller().scrutinises() || request.caller().runs();
  }

  /** Computes the draw as of now. The engine decides whether it is allowed. */
  SampleDrawn draw(Command.DrawSample it) {
    List<String> population =
        among(it.frame()).stream()
            .filter(c -> it.frame().holds(c.caseFile(), person(), request.now()))
            .map(StoredCase::reference)
            .toList();
    return new SampleDrawn(
        it.seed(),
        it.size(),
        it.frame().concept(),
        it.frame().from(),
        it.frame().to(),
        population.size(),
        Sample.hash(population),
        new Sample(it.seed(), Math.max(0, it.size())).of(population));
  }

  private PartnershipId p() {
    return request.partnership();
  }

  private PersonId person() {
    return request.person();
  }

  /** Returns the cases received in the sampling frame's period. */
  private List<StoredCase> among(SamplingFrame frame) {
    if (frame.to().isBefore(frame.from())) {
      return List.of();
    }
    Period period = new Period(frame.from(), frame.to());
    return request
        .data()
        .storedCases(request.tx().cases().received(p(), period.start(), period.end()));
  }

  private List<Entry> journal() {
    return PartnershipJournal.of(request).journal().entries();
  }

  /** Lists all samples, newest first. */
  Optional<List<SampleView.Row>> all() {
    if (!areSeen()) {
      return Optional.empty();
    }
    SampleFigures figures = figures();
    List<SampleView.Row> rows = new ArrayList<>();
    for (Entry entry : journal()) {
      if (entry.what() instanceof SampleDrawn it) {
        rows.add(0, row(entry, it, figures.open(entry)));
      }
    }
    request.readings().opened(request.caller(), ReadKind.SAMPLE, Ids.ofPartnership(p()));
    return Optional.of(rows);
  }

  private SampleFigures figures() {
    return SampleFigures.of(person(), p(), request.data(), request.tx());
  }

  /** Returns the sample at a sequence number of the journal. */
  Optional<SampleView> at(long place) {
    return areSeen()
        ? journal().stream()
            .filter(e -> e.place() == place && e.what() instanceof SampleDrawn)
            .findFirst()
            .map(this::view)
        : Optional.empty();
  }

  /** Builds the view of a sample and records the read in the access log of each case shown. */
  SampleView view(Entry entry) {
    SampleDrawn it = (SampleDrawn) entry.what();
    Map<String, CaseRow> rows =
        it.drawn().stream()
            .flatMap(r -> request.tx().cases().byReference(p(), r).stream())
            .collect(Collectors.toMap(CaseRow::reference, Function.identity()));
    Map<String, StoredCase> open =
        request.data().storedCases(List.copyOf(rows.values())).stream()
            .filter(this::opens)
            .collect(Collectors.toMap(StoredCase::reference, Function.identity()));
    Sample sample = new Sample(it.seed(), it.size());
    List<SampleView.Drawn> cases = new ArrayList<>();
    for (String reference : it.drawn()) {
      Optional.ofNullable(open.get(reference)).ifPresent(file -> cases.add(drawn(file, sample)));
    }
    Readings readings = request.readings();
    readings.opened(request.caller(), ReadKind.SAMPLE, Ids.ofPartnership(p()));
    rows.values().stream()
        .filter(row -> open.containsKey(row.reference()))
        .forEach(row -> readings.opened(request.caller(), ReadKind.SAMPLE, row.id()));
    boolean all = figures().open(entry);
    return new SampleView(
        row(entry, it, all),
        only(all, it.populationHash()),
        cases,
        only(all, it.drawn().size()),
        all ? Optional.of(repeated(entry, it)) : Optional.empty());
  }

  private static <T> Optional<T> only(boolean shown, T it) {
    return shown ? Optional.of(it) : Optional.empty();
  }

  private boolean opens(StoredCase file) {
    return !Engine.access(file.caseFile()).excluded().containsKey(person());
  }

  private SampleView.Drawn drawn(StoredCase file, Sample sample) {
    List<ReviewFigures> reviews = Engine.figures(file.caseFile(), request.now());
    return new SampleView.Drawn(
        file.reference(),
        sample.number(file.reference()),
        reviews.stream().findFirst().map(ReviewFigures::received),
        reviews.stream().map(ReviewFigures::concept).distinct().toList(),
        Engine.notes(file.caseFile()));
  }

  private SampleView.Row row(Entry entry, SampleDrawn it, boolean all) {
    Actor by = entry.stamp().by();
    return new SampleView.Row(
        entry.place(),
        request
            .data()
            .names()
            .getOrDefault(by.person().value(), "Somebody who is no longer known here"),
        by.capacity(),
        entry.stamp().recorded(),
        frame(it),
        only(all, it.size()),
        it.seed(),
        only(all, it.population()));
  }

  private static SamplingFrame frame(SampleDrawn it) {
    return new SamplingFrame(it.from(), it.to(), it.concept());
  }

  private SampleView.Repeated repeated(Entry entry, SampleDrawn it) {
    SamplingFrame frame = frame(it);
    List<StoredCase> population =
        among(frame).stream()
            .filter(c -> frame.holds(c.caseFile(), person(), request.now()))
            .toList();
    List<String> references = population.stream().map(StoredCase::reference).toList();
    boolean same =
        Sample.hash(references).equals(it.populationHash())
            && new Sample(it.seed(), it.size()).of(references).equals(it.drawn());
    long before =
        population.stream()
            .filter(
                c ->
                    frame.holds(
                        c.caseFile(), entry.stamp().by().person(), entry.stamp().recorded()))
            .count();
    // An entry with the same timestamp as the draw may have been recorded after it.
    int gone = (int) Math.max(0, it.population() - before);
    return same
        ? new SampleView.Repeated(true, references.size(), 0, 0)
        : new SampleView.Repeated(
            false, references.size(), references.size() - it.population() + gone, gone);
  }

  /**
   * Redacts the sample entries of a journal, so that they reveal no more than the caller can see
   * elsewhere.
   */
  public List<Entry> narrowed(List<Entry> journal) {
    SampleFigures figures = figures();
    return journal.stream()
        .map(
            e ->
                e.what() instanceof SampleDrawn it && !(areSeen() && figures.open(e))
                    ? narrowed(e, it)
                    : e)
        .toList();
  }

  private Entry narrowed(Entry entry, SampleDrawn it) {
    Set<String> open =
        areSeen()
            ? request
                .data()
                .storedCases(
                    it.drawn().stream()
                        .flatMap(r -> request.tx().cases().byReference(p(), r).stream())
                        .toList())
                .stream()
                .filter(this::opens)
                .map(StoredCase::reference)
                .collect(Collectors.toSet())
            : Set.of();
    return new Entry(
        entry.subject(),
        entry.place(),
        entry.stamp(),
        it.withholding(it.drawn().stream().filter(open::contains).toList()),
        entry.verdict());
  }
}
