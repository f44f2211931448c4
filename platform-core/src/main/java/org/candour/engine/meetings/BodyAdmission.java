package org.candour.engine.meetings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.engine.ruling.Asking;
import org.candour.engine.ruling.Authority;
import org.candour.engine.ruling.Hindsight;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.engine.ruling.Writing;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.OfRecord;
import org.candour.journal.Happening.ValuesErased;
import org.candour.journal.Subject;
import org.candour.rule.Reason;

/** Validates a proposal for a body's journal: meetings, agendas and attendance. */
public record BodyAdmission(BodyFile bodyFile, Proposal proposal) {

  public Ruling rule() {
    Optional<Framework> framework = bodyFile.frameworks().on(proposal.happened().day());
    if (framework.filter(this::hasBody).isEmpty()) {
      return new Ruling.Refused(
          List.of(Reason.integrity("body", "This partnership's framework has no such body.")));
    }
    List<Reason> refused = new ArrayList<>(Hindsight.wrongWith(proposal));
    List<Entry> entries = new ArrayList<>();
    BodyFile grown = bodyFile;
    Authority authority =
        Authority.at(proposal.now(), bodyFile.frameworks(), bodyFile.appointments());
    Asking asking = Asking.of(proposal, authority);
    for (Happening what : proposal.what()) {
      Judgement judgement = new Judgement();
      new BodyJudges(grown, framework.get(), authority, proposal, judgement).judge(what);
      refused.addAll(judgement.refusals(asking));
      Entry entry =
          new Writing(proposal, asking, framework.get(), bodyFile.calendar())
              .entry(Subject.ofBody(bodyFile.body()), grown.journal(), what, judgement);
      entries.add(entry);
      grown = grown.plus(entry);
    }
    return refused.isEmpty()
        ? new Ruling.Admitted(entries)
        : new Ruling.Refused(refused.stream().distinct().toList());
  }

  /** Duties that belong to no body are stored in a body journal with no body. */
  private boolean hasBody(Framework framework) {
    return bodyFile.body().equals(BodyFile.NO_BODY)
        ? proposal.what().stream().allMatch(DutyJudge::isAboutDuties)
        : framework.body(bodyFile.body()).isPresent() || isOfWhatIsKept();
  }

  /** Retention and erasure still apply to the meetings of a body that no longer exists. */
  private boolean isOfWhatIsKept() {
    return !bodyFile.journal().isEmpty()
        && proposal.what().stream()
            .allMatch(what -> what instanceof OfRecord || what instanceof ValuesErased);
  }
}
