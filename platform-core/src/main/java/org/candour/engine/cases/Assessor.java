package org.candour.engine.cases;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.engine.actions.ActionPlan;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.Assessment.Attention;
import org.candour.engine.progress.Blocks;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.CaseRecord;
import org.candour.engine.progress.Closed;
import org.candour.engine.progress.DeemedAnswers;
import org.candour.engine.progress.Offer;
import org.candour.engine.progress.OpenedByMistake;
import org.candour.engine.progress.Responsible;
import org.candour.engine.progress.ReviewRecord;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepReader;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.WhenRead;
import org.candour.engine.retention.RetentionJudge;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Prohibitions;
import org.candour.framework.Framework;
import org.candour.pathway.ReviewType;

/** Derives a case's assessment from its journal. */
public record Assessor(CaseFile caseFile, Instant knownAt, Instant about) {

  /**
   * Assesses the status only, without available actions or findings. Intended for dry runs over
   * many cases.
   */
  public Assessment standing() {
    CaseRecord record = new CaseRecord(knownAt, caseFile);
    List<ReviewStanding> alone = alone(record);
    Blocks blocks = new Blocks(alone, record.facts());
    Assessment meant =
        new Assessment(
            knownAt,
            about,
            record.reference(),
            record.facts(),
            alone.stream().map(r -> r.blockedBy(blocks)).toList(),
            record.itself().flatMap(its -> itself(record, its, alone)),
            List.of());
    return ended(record, meant);
  }

  /** Nothing is owed in a case that was opened by mistake or has been erased. */
  private static Assessment ended(CaseRecord record, Assessment meant) {
    Assessment left = OpenedByMistake.in(record).map(meant::openedBy).orElse(meant);
    return RetentionJudge.erased(record.all()).map(left::erased).orElse(left);
  }

  private List<ReviewStanding> alone(CaseRecord record) {
    return record.reviews().stream().flatMap(r -> review(record, r).stream()).toList();
  }

  /** Returns the full assessment. */
  public Assessment assess() {
    CaseRecord record = new CaseRecord(knownAt, caseFile);
    List<ReviewStanding> alone = alone(record);
    Blocks blocks = new Blocks(alone, record.facts());
    List<ReviewStanding> reviews = alone.stream().map(r -> r.blockedBy(blocks)).toList();
    Looking looking = new Looking(record);
    List<Attention> findings = looking.still(new Attentions(caseFile, record, reviews).all());
    Set<Long> again = findings.stream().map(Attention::place).collect(Collectors.toSet());
    Assessment meant =
        new Assessment(
            knownAt,
            about,
            record.reference(),
            record.facts(),
            reviews.stream().map(r -> offering(record, r, again, blocks)).toList(),
            record
                .itself()
                .flatMap(its -> itself(record, its, alone))
                .map(its -> offering(record, its, again, blocks)),
            findings,
            Optional.empty(),
            looking.all(findings),
            ActionPlan.of(record.all()));
    return ended(record, meant);
  }

  private ReviewStanding offering(
      CaseRecord record, ReviewStanding review, Set<Long> again, Blocks blocks) {
    return review.offering(new WhenRead<>(() -> offers(record, review, again, blocks)));
  }

  private List<Offer> offers(
      CaseRecord record, ReviewStanding review, Set<Long> again, Blocks blocks) {
    return caseFile
        .frameworks()
        .version(review.version())
        .map(f -> new Offers(f, record.facts(), about, review.type(), review.steps(), again))
        .map(
            o ->
                review.steps().stream()
                    .flatMap(s -> o.of(s).stream().map(one -> blocked(review, s, one, blocks)))
                    .toList())
        .orElse(List.of());
  }

  /** Adds the reasons that block some of the offer's options. */
  private static Offer blocked(
      ReviewStanding review, StepStanding step, Offer offer, Blocks blocks) {
    return offer.refusing(option -> blocks.keep(review, step, option.id()));
  }

  /** A review cannot be read without its framework version, but the store never loses one. */
  private Optional<ReviewStanding> review(CaseRecord record, ReviewRecord review) {
    return caseFile
        .frameworks()
        .version(review.version())
        .flatMap(
            f ->
                Optional.ofNullable(f.reviews().get(review.type()))
                    .map(t -> read(record, review, f, t, Optional.empty())));
  }

  /** Assesses the case's own duties. The case closes with its last review, once all have closed. */
  private Optional<ReviewStanding> itself(
      CaseRecord record, ReviewRecord itself, List<ReviewStanding> reviews) {
    List<Closed> closed = reviews.stream().flatMap(r -> r.closed().stream()).toList();
    Optional<Closed> last =
        closed.size() < reviews.size()
            ? Optional.empty()
            : closed.stream().max(Comparator.comparing(its -> its.when().start()));
    return caseFile
        .frameworks()
        .version(itself.version())
        .flatMap(f -> f.ofCase().map(t -> read(record, itself, f, t, last)));
  }

  private ReviewStanding read(
      CaseRecord record,
      ReviewRecord whole,
      Framework framework,
      ReviewType type,
      Optional<Closed> ended) {
    ReviewRecord review = whole.reopened(type);
    StepReader steps =
        new DeemedAnswers(type, about)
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
    List<StepStanding> all = steps.all();
    Optional<Closed> closed = steps.closed();
    return new ReviewStanding(
            review.id(),
            type,
            review.version(),
            review.opening().happened(),
            review.agency(),
            ReviewStanding.tests(type, record.facts()),
            all,
            List.of(),
            closed,
            type.isOfCase() ? closed : closed.or(() -> Closed.withTheLastOf(all)),
            new Prohibitions(type, record.facts()).all())
        .owedBy(responsible(framework, record));
  }

  private Responsible responsible(Framework framework, CaseRecord record) {
    Authority then = Authority.at(about, caseFile.frameworks(), caseFile.appointments());
    return new Responsible(then.seats(framework, record.facts()), then.day());
  }
}
