package org.candour.engine.people;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.engine.ruling.Asking;
import org.candour.engine.ruling.Hindsight;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.Proposal;
import org.candour.engine.ruling.Ruling;
import org.candour.engine.ruling.Writing;
import org.candour.framework.Framework;
import org.candour.journal.Entry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Appointed;
import org.candour.rule.Reason;
import org.candour.time.Civil;

/**
 * Validates a proposal for a partnership's own journal: its people and appointments.
 *
 * <p>An appointment that breaks a rule is refused even as a report, because an ineligible person
 * must not hold the role. Who actually sat at a meeting is recorded with the meeting.
 */
public record PeopleAdmission(PeopleFile peopleFile, Proposal proposal) {

  public Ruling rule() {
    List<Reason> refused = new ArrayList<>(Hindsight.wrongWith(proposal));
    PeopleFile grown = peopleFile;
    List<Entry> entries = new ArrayList<>();
    for (Happening what : proposal.what()) {
      Optional<Framework> framework = peopleFile.frameworks().on(dayOf(what));
      Optional<Framework> today = peopleFile.frameworks().on(Civil.dayOf(proposal.now()));
      if (framework.isEmpty() || today.isEmpty()) {
        refused.add(noFramework(what));
        break;
      }
      Judgement judgement = new Judgement();
      PeopleContext context =
          new PeopleContext(peopleFile, grown, framework.get(), today.get(), proposal);
      new PeopleJudges(context, judgement).judge(what);
      Asking asking = Asking.of(proposal, context.authority());
      refused.addAll(judgement.refusals(asking.asAct()));
      Entry entry =
          new Writing(proposal, asking, framework.get(), peopleFile.calendar())
              .entry(peopleFile.subject(), grown.journal(), what, judgement);
      entries.add(entry);
      grown = grown.plus(entry);
    }
    return refused.isEmpty()
        ? new Ruling.Admitted(entries)
        : new Ruling.Refused(refused.stream().distinct().toList());
  }

  /** An appointment uses the version in force on its first day; all other events use today's. */
  private LocalDate dayOf(Happening what) {
    return what instanceof Appointed it ? it.from() : Civil.dayOf(proposal.now());
  }

  private static Reason noFramework(Happening what) {
    return Reason.integrity(
            what instanceof Appointed ? "from" : "happened",
            "No version of this partnership's framework is in force on that day.")
        .toMend("Choose a day on which one is.");
  }
}
