package org.candour.engine.access;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.ReviewRecord;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.KnownEntry;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.FileAttached;
import org.candour.journal.Happening.ReviewOpened;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.Mark;
import org.candour.journal.StepOf;
import org.candour.journal.Verdict;
import org.candour.pathway.Paper;
import org.candour.pathway.Step;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;
import org.candour.time.Civil;

/**
 * Redacts the answers in a case that one person may not see, because they feed a paper that is
 * restricted to others or not yet available to them.
 *
 * <p>The entries remain without those answers: that something was done, and when, is not
 * restricted. Nor are the facts of the case.
 */
final class WithheldAnswers {
  private final CaseFile caseFile;
  private final Assessment now;
  private final Authority authority;
  private final CaseReader reader;
  private final PersonId person;
  private final Set<String> agencies;
  private final Set<String> begun;
  private final boolean seesAll;
  private final Set<StepOf> hidden = new HashSet<>();
  private final Set<StepOf> shared = new HashSet<>();
  private final List<Reason> reasons = new ArrayList<>();
  private final List<PaperStanding> papers = new ArrayList<>();

  WithheldAnswers(CaseFile caseFile, Assessment now, CaseReader reader) {
    this.caseFile = caseFile;
    this.now = now;
    this.authority = Authority.at(now.about(), caseFile.frameworks(), caseFile.appointments());
    this.reader = reader;
    this.person = reader.person();
    this.agencies = caseFile.held(now.about()).agenciesOf(person, Civil.dayOf(now.about()));
    this.seesAll = reader.audits();
    this.begun = now.reviews().stream().map(ReviewStanding::review).collect(Collectors.toSet());
    now.reviews().forEach(review -> read(review, now));
  }

  private void read(ReviewStanding review, Assessment now) {
    Optional<Framework> framework = caseFile.frameworks().version(review.version());
    if (framework.isEmpty()) {
      return;
    }
    Papers ofReview = new Papers(caseFile, framework.get(), now, review, now.about());
    Set<String> open = new HashSet<>();
    for (Paper paper : ofReview.all()) {
      List<Reason> against = seesAll ? List.of() : ofReview.maySee(paper, person);
      if (paper.seenBy().isEmpty() && !reader.reads(review.review())) {
        papers.add(PaperStanding.of(review, paper, List.of(Visibility.LEAST_DISCLOSURE)));
        continue;
      }
      papers.add(PaperStanding.of(review, paper, against));
      if (against.isEmpty()) {
        open.addAll(paper.seenBy().isEmpty() ? List.of() : paper.drawnFrom());
      } else {
        paper.drawnFrom().forEach(step -> hidden.add(new StepOf(review.review(), step)));
        reasons.addAll(against);
      }
    }
    open.forEach(step -> shared.add(new StepOf(review.review(), step)));
    hidden.removeAll(shared);
  }

  /** The steps and referrals behind the papers that the framework names this person for. */
  Set<StepOf> shared() {
    return shared;
  }

  /** Returns every paper of the case, with whether this person may see it. */
  List<PaperStanding> papers() {
    return List.copyOf(papers);
  }

  /** Returns the reasons for redaction; empty if nothing is withheld. */
  List<Reason> reasons() {
    return hidden.isEmpty() ? List.of() : reasons.stream().distinct().toList();
  }

  /** Returns the journal with the withheld answers removed. */
  List<Entry> shown(List<Entry> journal, Set<Long> places) {
    return journal.stream()
        .map(entry -> places.contains(entry.place()) ? without(entry) : entry)
        .toList();
  }

  private static Entry without(Entry entry) {
    return new Entry(
        entry.subject(),
        entry.place(),
        entry.stamp(),
        without(entry.what()),
        without(entry.verdict()));
  }

  /**
   * Redacts flags too: a flag may quote an answer, and its rule reveals which question was asked.
   */
  private static Verdict without(Verdict verdict) {
    return new Verdict(
        verdict.effective(),
        verdict.marks().stream()
            .filter(mark -> mark.kind() != Mark.Kind.NOTE)
            .map(mark -> mark.kind() == Mark.Kind.LATE ? mark : without(mark))
            .toList(),
        verdict.criteria());
  }

  private static Mark without(Mark mark) {
    return new Mark(
        mark.kind(), Optional.empty(), "What this mark says is withheld with the answers.");
  }

  /** The response chosen for a duty is redacted with the rest of the answers. */
  private static Happening without(Happening what) {
    if (what instanceof FileAttached file) {
      return file.withheld();
    }
    return what instanceof StepDone done
        ? new StepDone(done.review(), done.step(), done.agency(), Optional.empty(), Map.of())
        : what.answering(Map.of());
  }

  /** Returns the review without the responses to duties whose answers are withheld. */
  ReviewStanding shown(ReviewStanding review, Set<Long> places) {
    return hidden.isEmpty()
        ? review
        : review.with(
            review.steps().stream().map(step -> shown(review.review(), step, places)).toList());
  }

  private StepStanding shown(String review, StepStanding step, Set<Long> places) {
    return step.step() instanceof Step.Obligation
            && hidden.contains(new StepOf(review, step.step().id()))
        ? step.withholding(agencies, step.place().map(places::contains).orElse(true))
        : step;
  }

  /** Returns the sequence numbers of the entries to redact, including their corrections. */
  Set<Long> places(List<Entry> journal) {
    Set<Long> places = new HashSet<>();
    Set<Long> takenBack = takenBack();
    for (Entry entry : journal) {
      Happening what = entry.what();
      boolean corrects = ReviewRecord.aboutEntry(what).map(places::contains).orElse(false);
      boolean forOthers = isHidden(what) || isLost(entry) || takenBack.contains(entry.place());
      if (corrects || (forOthers && !own(entry)) || notSent(entry)) {
        places.add(entry.place());
      }
    }
    return places;
  }

  /**
   * Returns withdrawn returns and files removed from a return. The panel must not read them, even
   * in a historical view of the case.
   */
  private Set<Long> takenBack() {
    return seesAll
        ? Set.of()
        : KnownEntry.upTo(Instant.MAX, caseFile.journal()).stream()
            .filter(known -> known.withdrawn() && isOfReturn(known.what()))
            .map(KnownEntry::place)
            .collect(Collectors.toSet());
  }

  private static boolean isOfReturn(Happening what) {
    return (what instanceof StepDone || what instanceof FileAttached) && agencyOf(what).isPresent();
  }

  /**
   * A referral without effect started no review, so no rule says who may see that review's papers.
   * Its answers are shown only to people who see everything.
   */
  private boolean isLost(Entry entry) {
    return !seesAll
        && entry.what() instanceof ReviewOpened opened
        && !begun.contains(opened.review())
        && caseFile
            .frameworks()
            .version(entry.stamp().framework())
            .map(framework -> framework.papers().values().stream().anyMatch(p -> of(opened, p)))
            .orElse(false);
  }

  private static boolean of(ReviewOpened opened, Paper paper) {
    return paper.review().equals(opened.type())
        && paper.drawnFrom().contains(Paper.REFERRAL)
        && !paper.seenBy().isEmpty();
  }

  /** A file attached to a return is visible only to the agency until the return is submitted. */
  private boolean notSent(Entry entry) {
    return entry.what() instanceof FileAttached file
        && file.agency().filter(agency -> !authority.speaksFor(person, agency)).isPresent()
        && !authority.runs(entry.stamp().by().person())
        && file.of()
            .flatMap(of -> now.review(of.review()).flatMap(review -> review.step(of.step())))
            .filter(step -> !step.byAgency().containsKey(file.agency().get()))
            .isPresent();
  }

  private boolean isHidden(Happening what) {
    if (what instanceof FileAttached file) {
      return file.of()
          .map(its -> new StepOf(its.review(), its.step()))
          .map(hidden::contains)
          .orElse(false);
    }
    return Drawn.reviewOf(what)
        .flatMap(review -> Drawn.stepOf(what).map(step -> new StepOf(review, step)))
        .map(hidden::contains)
        .orElse(false);
  }

  /** People can always see their own answers and those of their agency. */
  private boolean own(Entry entry) {
    return entry.stamp().by().person().equals(person)
        || agencyOf(entry.what()).map(agencies::contains).orElse(false);
  }

  private static Optional<String> agencyOf(Happening what) {
    return what instanceof FileAttached file ? file.agency() : Drawn.agencyOf(what);
  }
}
