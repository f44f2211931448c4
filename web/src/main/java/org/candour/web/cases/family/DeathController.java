package org.candour.web.cases.family;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.cases.family.SubjectView;
import org.candour.application.common.command.FamilyCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.time.EventTime;
import org.candour.engine.cases.DeathEntries;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractPageController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/** Records that a subject has died, or withdraws a death that was recorded by mistake. */
@Path("p/{partnership}/cases/{reference}/death")
public class DeathController extends AbstractPageController {
  private static final Control<String> MEMBER =
      Control.text(DeathEntries.MEMBER).required("Select a person");
  private static final Control<Value> DIED_ON = Control.of(FamilyFields.DIED_ON, Deaths.DATE);
  private static final Control<String> KIND = Control.text(DeathEntries.KIND);
  private static final Control<EventTime> KNOWN =
      Control.dateTime("known", "The date it became known");

  /** The subjects to choose between, and those of them whose death is recorded. */
  public record View(
      String caseTitle,
      String back,
      List<Option> subjects,
      List<Option> dead,
      List<Option> kinds) {}

  @GET
  public Response form() {
    return flow(openCase()).show();
  }

  @POST
  public Response record(FormData data) {
    CaseView view = openCase();
    return flow(view)
        .submit(
            data,
            options ->
                caseService.execute(
                    user(),
                    reference,
                    command(data),
                    KNOWN.find(data).map(options::reportedAt).orElse(options)),
            CaseHeader.url(view),
            FlashMessage.DEATH_RECORDED);
  }

  @GET
  @Path("withdraw")
  public Response withdrawalForm() {
    return withdrawalFlow(openCase()).show();
  }

  @POST
  @Path("withdraw")
  public Response withdraw(FormData data) {
    CaseView view = openCase();
    return withdrawalFlow(view)
        .submit(
            data,
            onCase(() -> new FamilyCommand.WithdrawDeath(MEMBER.get(data))),
            CaseHeader.url(view),
            FlashMessage.DEATH_WITHDRAWN);
  }

  static FamilyCommand.RecordDeath command(FormData data) {
    return new FamilyCommand.RecordDeath(MEMBER.get(data), DIED_ON.find(data), KIND.find(data));
  }

  static FormFlow flow(CaseView view) {
    return flowOf(view, "family/death.vm", "Record a death")
        .controls(MEMBER, KIND, DIED_ON, KNOWN)
        .refusalAt("happened", KNOWN.name());
  }

  static FormFlow withdrawalFlow(CaseView view) {
    return flowOf(view, "family/withdraw-death.vm", "Withdraw the record of a death")
        .controls(MEMBER);
  }

  private static FormFlow flowOf(CaseView view, String template, String title) {
    require(FamilyPermissions.canChange(view) && view.assessment().matter().isEmpty());
    List<SubjectView> subjects = SubjectView.all(view);
    View page =
        new View(
            CaseHeader.name(view),
            CaseHeader.url(view),
            subjects.stream().map(DeathController::option).toList(),
            subjects.stream()
                .filter(subject -> subject.member().hasDied())
                .map(DeathController::option)
                .toList(),
            new DeathEntries(view.framework(), view.assessment(), view.history()).kinds());
    return FormFlow.of(template, CaseHeader.subpage(view, title), form -> page);
  }

  /** The date of birth tells namesakes apart. */
  private static Option option(SubjectView subject) {
    FamilyMember member = subject.member();
    String death =
        member
            .diedOn()
            .map(day -> " (died " + day.displayText() + ")")
            .orElse(member.hasDied() ? " (died, date not known)" : "");
    return new Option(
        member.id(), subject.name() + subject.birth().map(", "::concat).orElse("") + death);
  }
}
