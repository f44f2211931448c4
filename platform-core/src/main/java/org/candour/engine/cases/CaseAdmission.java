package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.criteria.Value;
import org.candour.engine.moving.AsThen;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.ReviewRecord;
import org.candour.engine.ruling.Asking;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.FactsAnswered;
import org.candour.engine.ruling.Hindsight;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.engine.ruling.Writing;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.FileAttached;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/**
 * Validates a proposal for a case one event at a time, each against the state produced by the
 * events before it.
 *
 * @param assessed the assessment before the first event, if already available
 */
public record CaseAdmission(CaseFile caseFile, Proposal proposal, Optional<Assessment> assessed) {

  public Ruling rule() {
    List<Reason> refused = new ArrayList<>(Hindsight.wrongWith(proposal));
    CaseFile grown = caseFile;
    List<Entry> entries = new ArrayList<>();
    Authority authority =
        Authority.at(proposal.now(), caseFile.frameworks(), caseFile.appointments());
    Asking asking = Asking.of(proposal, authority);
    for (Happening what : proposal.what()) {
      CaseFile then = asThen(grown, what);
      Assessment now = entries.isEmpty() && then.equals(caseFile) ? before() : assess(then);
      Optional<Framework> framework = framework(now, what);
      if (framework.isEmpty()) {
        refused.add(noFramework());
        break;
      }
      Judgement judgement = new Judgement();
      Map<String, Value> answered = FactsAnswered.in(what, framework.get());
      Assessment knowing = now.knowing(answered);
      CaseContext context = new CaseContext(knowing, framework.get(), authority, proposal);
      CaseJudges.judge(what, context, then, judgement);
      CaseJudges.notAhead(answered, context, judgement);
      DateOrder.judge(what, context, then, judgement);
      refused.addAll(judgement.refusals(asking));
      Entry entry =
          new Writing(proposal, asking, framework.get(), caseFile.calendar())
              .entry(caseFile.subject(), grown.journal(), what, judgement);
      entries.add(entry);
      grown = grown.plus(entry);
    }
    return refused.isEmpty()
        ? new Ruling.Admitted(entries)
        : new Ruling.Refused(refused.stream().distinct().toList());
  }

  /**
   * An event in a review is validated against the version that the review used when it occurred.
   */
  private CaseFile asThen(CaseFile grown, Happening what) {
    return ReviewRecord.reviewOf(what).isPresent() ? AsThen.of(grown, proposal.happened()) : grown;
  }

  /** Reuses the supplied assessment if it is for the same instant. */
  private Assessment before() {
    return assessed
        .filter(its -> its.knownAt().equals(proposal.now()) && its.about().equals(proposal.now()))
        .orElseGet(() -> assess(caseFile));
  }

  private Assessment assess(CaseFile grown) {
    return new Assessor(grown, proposal.now(), proposal.now()).assess();
  }

  private Optional<Framework> today() {
    return caseFile.frameworks().on(Civil.dayOf(proposal.now()));
  }

  private static Reason noFramework() {
    return Reason.integrity(
            "happened", "No version of this partnership's framework was in force on that day.")
        .toMend(
            "Check the date. If it is right, the partnership has to publish the framework that was"
                + " in force then.");
  }

  /**
   * Selects the framework version for an event. A review uses its own version, a correction uses
   * the version of the entry it corrects, and access events use today's version whatever their
   * date. All other events use the version in force on their date.
   */
  private Optional<Framework> framework(Assessment now, Happening what) {
    if (what instanceof Corrected it) {
      return caseFile.journal().stream()
          .filter(e -> e.place() == it.place())
          .findFirst()
          .flatMap(e -> caseFile.frameworks().version(e.stamp().framework()))
          .or(() -> caseFile.frameworks().on(proposal.happened().day()));
    }
    if (AccessJudge.hears(what)) {
      return today();
    }
    return ReviewRecord.reviewOf(what)
        .or(() -> what instanceof FileAttached it ? it.review() : Optional.empty())
        .flatMap(now::review)
        .flatMap(r -> caseFile.frameworks().version(r.version()))
        .or(() -> caseFile.frameworks().on(proposal.happened().day()));
  }
}
