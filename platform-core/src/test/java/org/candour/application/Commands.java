package org.candour.application;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.AgencyCommand;
import org.candour.application.common.command.AgendaCommand;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AppointmentEvent;
import org.candour.domain.journal.EntryBasis;
import org.candour.domain.pathway.Referrer;
import org.candour.domain.tenancy.PersonId;

/** The commands that many tests send. Those on a review are for a case's first one. */
public final class Commands {
  private static final String REVIEW = "review-1";
  private static final Map<String, Value> ABUSED_CHILD =
      Map.of("child", new Value.YesNo(true), "abuse", new Value.YesNo(true));

  private Commands() {}

  public static ReferralCommand.Refer refer(String agency, String summary) {
    return new ReferralCommand.Refer(
        "rapid", agency, ABUSED_CHILD, Map.of("summary", new Value.Text(summary)));
  }

  public static ReferralCommand.Refer referPublicly(String summary) {
    return new ReferralCommand.Refer(
        "rapid",
        "police",
        ABUSED_CHILD,
        Map.of(
            "summary",
            new Value.Text(summary),
            Referrer.NAME,
            new Value.Text("Jo Penn"),
            Referrer.EMAIL,
            new Value.Text("penn@example.org"),
            Referrer.TELEPHONE,
            new Value.Text("01632 960 555")));
  }

  public static ProgressCommand.DoStep doStep(String step) {
    return new ProgressCommand.DoStep(REVIEW, step, Optional.empty(), Optional.empty(), Map.of());
  }

  public static ProgressCommand.DoStep sendReturn(String agency, String note) {
    return new ProgressCommand.DoStep(
        REVIEW,
        "returns",
        Optional.of(agency),
        Optional.of("return"),
        Map.of("note", new Value.Text(note)));
  }

  public static AgencyCommand.NameAgencies nameAgencies(String... agencies) {
    return new AgencyCommand.NameAgencies(REVIEW, Set.of(agencies));
  }

  public static ErasureCommand.Erase erase(long sequence, String field, String reason) {
    return new ErasureCommand.Erase(
        List.of(new ErasureCommand.Erase.Answer(sequence, field)), reason);
  }

  public static CorrectionCommand.Correct withdraw(long sequence) {
    return new CorrectionCommand.Correct(sequence, "withdrawn", new Value.YesNo(true));
  }

  public static AppointmentCommand.Appoint appoint(
      PersonId person, String agency, Holding holding, LocalDate from) {
    return new AppointmentCommand.Appoint(
        person, agency, holding, from, Optional.empty(), Map.of());
  }

  public static AppointmentCommand.EndAppointment leave(String appointment) {
    return new AppointmentCommand.EndAppointment(
        appointment,
        Optional.empty(),
        AppointmentEvent.AppointmentEnded.Because.LEFT,
        Optional.empty(),
        Optional.of(true));
  }

  public static FamilyCommand.AddRelative addRelative(String name, String relationship) {
    return new FamilyCommand.AddRelative(
        Map.of("name", new Value.Text(name), "relationship", new Value.Choice(relationship)));
  }

  public static ActionCommand.AgreeActions agreeAction(String text, String agency, LocalDate due) {
    return new ActionCommand.AgreeActions(
        REVIEW,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(new ActionCommand.AgreeActions.Agreed(text, agency, Optional.empty(), due)));
  }

  public static ReviewCommand.RecordFacts recordFact(String fact, boolean yes) {
    return new ReviewCommand.RecordFacts(Map.of(fact, new Value.YesNo(yes)));
  }

  public static AgendaCommand.ListItem listItem(String reference) {
    return new AgendaCommand.ListItem(reference, REVIEW, "what-next");
  }

  public static AccessCommand.DeclareConflict conflict(String person, String reason) {
    return new AccessCommand.DeclareConflict(new PersonId(person), reason);
  }

  public static CommandOptions because(String why) {
    return new CommandOptions(
        EntryBasis.ACT, Optional.empty(), Optional.of(why), Optional.empty(), Optional.empty());
  }
}
