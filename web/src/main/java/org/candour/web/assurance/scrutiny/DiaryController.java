package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.candour.application.assurance.scrutiny.ScrutinyAuditService;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.common.command.ScrutinyAuditCommand;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.time.LondonTime;
import org.candour.http.MaxBodySize;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Link;
import org.candour.web.common.PageResponses;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.OutcomePage;
import org.candour.web.common.form.Question;
import org.candour.web.common.savedforms.FormBodyFilter;

/** Adds, changes and removes the entries of a scrutineer's diary in one partnership. */
@Path("p/{partnership}/scrutiny/diary")
@Controller
@RequestScoped
public class DiaryController extends AbstractController {

  private static final String ENTRY = "entry";
  private static final String ACTIVITY = "activity";
  private static final String MEETING = "meeting";
  private static final String ON = "on";

  @Inject ScrutinyAuditService scrutinyAuditService;

  /** View model of the form. */
  public record DiaryForm(
      String action,
      FormData form,
      List<Question.Pick> activities,
      List<Question.Pick> meetings,
      Question.Parts on,
      String key,
      ErrorSummary errors) {}

  @GET
  public Response form(@QueryParam(ENTRY) @DefaultValue("") String place) {
    ScrutinyWorkspace workspace = workspace();
    MultivaluedMap<String, String> fields = new MultivaluedHashMap<>();
    if (!place.isEmpty()) {
      ScrutinyWorkspace.DiaryEntry entry =
          workspace.diary().stream()
              .filter(each -> place.equals(Long.toString(each.place())))
              .findFirst()
              .orElseThrow(NotFoundException::new);
      fields.putSingle(ENTRY, place);
      fields.putSingle(ACTIVITY, entry.activity().name());
      fields.putSingle(MEETING, entry.meeting().orElse(""));
      fields.putSingle(ScrutinyAuditEvent.SUBJECT, entry.subject());
      fields.putSingle(ScrutinyAuditEvent.NOTES, entry.notes());
      fields.putSingle(ON + "-day", Integer.toString(entry.on().getDayOfMonth()));
      fields.putSingle(ON + "-month", Integer.toString(entry.on().getMonthValue()));
      fields.putSingle(ON + "-year", Integer.toString(entry.on().getYear()));
    }
    return show(200, workspace, new FormData(fields), List.of());
  }

  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response save(FormData form) {
    ScrutinyWorkspace workspace = workspace();
    Optional<Long> sequence =
        Optional.of(form.text(ENTRY)).filter(text -> text.matches("[0-9]{1,9}")).map(Long::valueOf);
    if (form.is("do", "remove")) {
      return execute(
          workspace,
          form,
          new ScrutinyAuditCommand.RemoveDiaryEntry(
              sequence.orElseThrow(BadRequestException::new)));
    }
    Optional<ScrutinyAuditEvent.DiaryKind> activity =
        Arrays.stream(ScrutinyAuditEvent.DiaryKind.values())
            .filter(kind -> form.is(ACTIVITY, kind.name()))
            .findFirst();
    DateInput on = DateInput.read(ON, form);
    List<FieldError> errors = new ArrayList<>();
    if (activity.isEmpty()) {
      errors.add(FieldError.input(ACTIVITY, "Select the type of entry"));
    }
    if (on.when().isEmpty()) {
      errors.add(
          FieldError.input(ON, on.errors().map("The date "::concat).orElse("Enter the date")));
    }
    return errors.isEmpty()
        ? execute(
            workspace,
            form,
            new ScrutinyAuditCommand.SaveDiaryEntry(
                sequence,
                activity.orElseThrow(),
                on.when().orElseThrow().day(),
                Optional.of(form.text(MEETING)).filter(id -> !id.isEmpty()),
                form.text(ScrutinyAuditEvent.SUBJECT),
                form.text(ScrutinyAuditEvent.NOTES)))
        : show(422, workspace, form, errors);
  }

  private Response execute(
      ScrutinyWorkspace workspace, FormData form, ScrutinyAuditCommand command) {
    return OutcomePage.of(
        scrutinyAuditService.diary(
            workspace.caller().user(), command, ScrutinyAuditController.options(form)),
        saved -> PageResponses.redirectTo(WorkspaceUrls.DIARY, FlashMessage.RECORDED),
        (status, reasons) ->
            show(
                status,
                workspace,
                form,
                ScrutinyAuditController.errors(
                    reasons, field -> form.fields().containsKey(field) ? field : "")));
  }

  private ScrutinyWorkspace workspace() {
    return scrutinyAuditService
        .workspace(user())
        .filter(ScrutinyWorkspace::hasDiary)
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status, ScrutinyWorkspace workspace, FormData form, List<FieldError> errors) {
    List<Question.Pick> meetings = new ArrayList<>();
    workspace
        .meetings()
        .forEach(
            meeting ->
                meetings.add(
                    new Question.Pick(
                        meeting.id(),
                        meeting.name() + ", " + LondonTime.format(meeting.on()),
                        form.is(MEETING, meeting.id()))));
    if (!form.text(MEETING).isEmpty() && meetings.stream().noneMatch(Question.Pick::picked)) {
      meetings.add(new Question.Pick(form.text(MEETING), "The meeting already chosen", true));
    }
    return PageResponses.show(
        status,
        "scrutiny/diary-entry.vm",
        WorkspaceUrls.page(workspace.caller(), "Diary entry", Link.to("Diary", WorkspaceUrls.DIARY))
            .failing(!errors.isEmpty()),
        new DiaryForm(
            WorkspaceUrls.diary(workspace.caller()),
            form,
            Arrays.stream(ScrutinyAuditEvent.DiaryKind.values())
                .map(
                    kind ->
                        new Question.Pick(
                            kind.name(), kind.label(), form.is(ACTIVITY, kind.name())))
                .toList(),
            meetings,
            Question.Parts.of(ON, form),
            UUID.randomUUID().toString(),
            ErrorSummary.of(errors)));
  }
}
