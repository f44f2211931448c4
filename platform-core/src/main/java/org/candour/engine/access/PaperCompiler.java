package org.candour.engine.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.Provenance;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.pathway.Paper;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.Relatives;
import org.candour.engine.family.SeenSubjects;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.referrals.CaseReferral;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Compiles a paper's content from the effective entries of a journal, either the whole journal or
 * the part that one user may see.
 */
public record PaperCompiler(
    Paper paper, ReviewStatus review, Journal journal, Instant at, SeenSubjects subjects) {
  static Stream<KnownEntry> entries(ReviewStatus review, Journal journal, Instant at) {
    return journal
        .asOf(at)
        .active()
        .filter(known -> PaperSource.reviewOf(known.event()).equals(Optional.of(review.review())));
  }

  private List<KnownEntry> entries() {
    return entries(review, journal, at)
        .filter(
            known ->
                PaperSource.stepOf(known.event()).map(paper.drawnFrom()::contains).orElse(false))
        .sorted(Comparator.comparing(known -> known.happened().start()))
        .toList();
  }

  /** Returns the entries that the paper is compiled from, in order of occurrence. */
  public List<PaperSource> sources(List<Framework> versions) {
    List<CaseReferral> referrals =
        paper.drawnFrom().contains(Paper.REFERRAL)
            ? new CaseReferrals(journal.asOf(at), versions).all()
            : List.of();
    return Stream.concat(
            referrals.stream().map(this::ofReferral),
            entries().stream()
                .filter(known -> !(known.event() instanceof ReviewEvent.ReviewOpened))
                .map(this::ofStep))
        .sorted(Comparator.comparing(source -> source.happened().start()))
        .toList();
  }

  /**
   * The merged table and the genogram may lack a further referral's rows and people, so it gives
   * them itself.
   */
  private PaperSource ofReferral(CaseReferral referral) {
    List<PaperSource.Line> lines = new ArrayList<>();
    for (CaseReferral.Answer answer : referral.quotable(review.type())) {
      Field field = answer.field();
      if (!referral.opened(review)) {
        lines.add(
            new PaperSource.Line(field.label(), field.fullText(answer.value()), Optional.empty()));
      } else if (!isMerged(field.id())) {
        lines.add(line(field, answer.value()));
      }
    }
    String people = referral.openedReview() ? "" : named(referral.family());
    if (!people.isEmpty()) {
      lines.add(new PaperSource.Line("People named", people, Optional.empty()));
    }
    KnownEntry known = referral.entry();
    return new PaperSource(
        known.sequence(),
        Paper.REFERRAL,
        review.type().name(),
        Optional.of(referral.agency()),
        known.happened(),
        known.provenance() == Provenance.OUTSIDE_UNDATED,
        Optional.of(Provenance.LABEL).filter(label -> known.isOutside()),
        lines,
        Optional.of(referral));
  }

  private static String named(Family family) {
    return family.members().stream()
        .filter(member -> !member.details().isEmpty())
        .map(
            member ->
                family.nameWithRelationship(member, Relatives::namingEveryTie)
                    + (member.hasDied() ? ", who has died" : "")
                    + (member.doNotContact() ? ". Do not contact" : ""))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the rows that the paper merges, earliest first, or empty if it merges none. */
  public Optional<MergedTable> merged() {
    return paper
        .merges()
        .map(
            merge ->
                MergedTable.of(
                    merge,
                    paper.mergedField(review.type()),
                    entries(),
                    RestrictedContent.in(journal),
                    subjects));
  }

  private PaperSource ofStep(KnownEntry known) {
    String step = PaperSource.stepOf(known.event()).orElseThrow();
    return new PaperSource(
        known.sequence(),
        step,
        review.type().step(step).map(Step::name).orElse(review.type().name()),
        PaperSource.agencyOf(known.event()),
        known.happened(),
        known.provenance() == Provenance.OUTSIDE_UNDATED,
        PaperSource.outcome(known.event(), review.type().step(step))
            .or(() -> Optional.of(Provenance.LABEL).filter(label -> known.isOutside())),
        lines(step, known),
        Optional.empty());
  }

  /** A question shown in the merged table is not repeated under each entry. */
  private boolean isMerged(String question) {
    return paper.merges().filter(merge -> merge.question().equals(question)).isPresent();
  }

  private List<PaperSource.Line> lines(String step, KnownEntry known) {
    Map<String, Value> answers = known.event().answers();
    RestrictedContent restricted = RestrictedContent.in(journal);
    return Paper.questions(step, review.type()).stream()
        .map(PathwayQuestion::field)
        .filter(field -> answers.containsKey(field.id()) && !isMerged(field.id()))
        .map(field -> restricted.labelled(known.sequence(), field))
        .map(field -> line(field, answers.getOrDefault(field.id(), new Value.NotKnown())))
        .toList();
  }

  private PaperSource.Line line(Field field, Value value) {
    return new PaperSource.Line(
        field.label(),
        field.displayText(value),
        field.kind() == FieldKind.CHRONOLOGY
                && subjects.worded(field, value) instanceof Value.Rows rows
            ? Optional.of(MergedTable.of(field, rows))
            : Optional.empty());
  }
}
