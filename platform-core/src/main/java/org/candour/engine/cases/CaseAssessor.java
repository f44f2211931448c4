package org.candour.engine.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.assessment.ActionPlan;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.Assessment.Attention;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.CaseJournalIndex;
import org.candour.engine.assessment.DeemedAnswerResolver;
import org.candour.engine.assessment.DisagreementBlocks;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.OpenedByMistake;
import org.candour.engine.assessment.OwnerVacancyCheck;
import org.candour.engine.assessment.ReviewEnding;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepReader;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.retention.RetentionValidator;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Prohibitions;

/** Derives a case's assessment from its journal. */
public record CaseAssessor(CaseFile caseFile, Instant knownAt, Instant about) {

  /**
   * Assesses the status only, without available actions or findings. Intended for dry runs over
   * many cases.
   */
  public Assessment assessStatusOnly() {
    CaseJournalIndex record = new CaseJournalIndex(knownAt, caseFile);
    List<ReviewStatus> alone = reviewsInIsolation(record);
    DisagreementBlocks blocks = new DisagreementBlocks(alone, record.facts());
    Assessment assessment =
        new Assessment(
            knownAt,
            about,
            record.reference(),
            record.facts(),
            alone.stream().map(r -> r.blockedBy(blocks)).toList(),
            record
                .itself()
                .flatMap(reviewJournalIndex -> caseDuties(record, reviewJournalIndex, alone)),
            List.of());
    return ended(record, assessment);
  }

  /** Nothing is owed in a case that was opened by mistake or has been erased. */
  private static Assessment ended(CaseJournalIndex record, Assessment assessment) {
    Assessment left =
        OpenedByMistake.in(record).map(assessment::asOpenedByMistake).orElse(assessment);
    return RetentionValidator.erased(record.all()).map(left::erased).orElse(left);
  }

  private List<ReviewStatus> reviewsInIsolation(CaseJournalIndex record) {
    return record.reviews().stream().flatMap(r -> review(record, r).stream()).toList();
  }

  /** Returns the full assessment. */
  public Assessment assess() {
    CaseJournalIndex record = new CaseJournalIndex(knownAt, caseFile);
    List<ReviewStatus> alone = reviewsInIsolation(record);
    DisagreementBlocks blocks = new DisagreementBlocks(alone, record.facts());
    List<ReviewStatus> reviews = alone.stream().map(r -> r.blockedBy(blocks)).toList();
    AttentionItemSelector looking = new AttentionItemSelector(record);
    List<Attention> findings =
        looking.unresolved(new OpenFindings(caseFile, record, reviews).all());
    Set<Long> flaggedEntries = findings.stream().map(Attention::place).collect(Collectors.toSet());
    Assessment assessment =
        new Assessment(
            knownAt,
            about,
            record.reference(),
            record.facts(),
            reviews.stream().map(r -> withOffers(record, r, flaggedEntries, blocks)).toList(),
            record
                .itself()
                .flatMap(reviewJournalIndex -> caseDuties(record, reviewJournalIndex, alone))
                .map(review -> withOffers(record, review, flaggedEntries, blocks)),
            findings,
            Optional.empty(),
            looking.all(findings),
            ActionPlan.of(record.all()));
    return ended(record, assessment);
  }

  private ReviewStatus withOffers(
      CaseJournalIndex record,
      ReviewStatus review,
      Set<Long> flaggedEntries,
      DisagreementBlocks blocks) {
    return review.withOffers(new LazyList<>(() -> offers(record, review, flaggedEntries, blocks)));
  }

  private List<Offer> offers(
      CaseJournalIndex record,
      ReviewStatus review,
      Set<Long> flaggedEntries,
      DisagreementBlocks blocks) {
    return caseFile
        .frameworks()
        .version(review.version())
        .map(
            f ->
                new OfferBuilder(
                    f, record.facts(), about, review.type(), review.steps(), flaggedEntries))
        .map(
            o ->
                review.steps().stream()
                    .flatMap(s -> o.of(s).stream().map(offer -> blocked(review, s, offer, blocks)))
                    .toList())
        .orElse(List.of());
  }

  /** Adds the reasons that block some of the offer's options. */
  private static Offer blocked(
      ReviewStatus review, StepStatus step, Offer offer, DisagreementBlocks blocks) {
    return offer.refusing(option -> blocks.againstOutcome(review, step, option.id()));
  }

  /** A review cannot be read without its framework version, but the store never loses one. */
  private Optional<ReviewStatus> review(CaseJournalIndex record, ReviewJournalIndex review) {
    return caseFile
        .frameworks()
        .version(review.version())
        .flatMap(
            f ->
                Optional.ofNullable(f.reviews().get(review.type()))
                    .map(t -> read(record, review, f, t, Optional.empty())));
  }

  /** Assesses the case's own duties. The case closes with its last review, once all have closed. */
  private Optional<ReviewStatus> caseDuties(
      CaseJournalIndex record, ReviewJournalIndex itself, List<ReviewStatus> reviews) {
    List<ReviewEnding> closed = reviews.stream().flatMap(r -> r.closed().stream()).toList();
    Optional<ReviewEnding> last =
        closed.size() < reviews.size()
            ? Optional.empty()
            : closed.stream()
                .max(Comparator.comparing(reviewEnding -> reviewEnding.when().start()));
    return caseFile
        .frameworks()
        .version(itself.version())
        .flatMap(f -> f.ofCase().map(t -> read(record, itself, f, t, last)));
  }

  private ReviewStatus read(
      CaseJournalIndex record,
      ReviewJournalIndex whole,
      Framework framework,
      ReviewType type,
      Optional<ReviewEnding> ended) {
    ReviewJournalIndex review = whole.reopened(type);
    StepReader steps =
        new DeemedAnswerResolver(type, about)
            .read(
                silent ->
                    new StepReader(
                        framework,
                        type,
                        review,
                        record,
                        caseFile.calendar(),
                        about,
                        silent,
                        ended));
    List<StepStatus> all = steps.all();
    Optional<ReviewEnding> closed = steps.closed();
    return new ReviewStatus(
            review.id(),
            type,
            review.version(),
            review.opening().happened(),
            review.agency(),
            ReviewStatus.tests(type, record.facts()),
            all,
            List.of(),
            closed,
            type.isOfCase() ? closed : closed.or(() -> ReviewEnding.byLastStep(all)),
            new Prohibitions(type, record.facts()).all())
        .owedBy(responsible(framework, record));
  }

  private OwnerVacancyCheck responsible(Framework framework, CaseJournalIndex record) {
    Authority then = Authority.at(about, caseFile.frameworks(), caseFile.appointments());
    return new OwnerVacancyCheck(then.seats(framework, record.facts()), then.day());
  }
}
