package org.candour.web.assurance.scrutiny;

import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.ChallengeSubject;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.engine.challenges.ChallengeSubjects;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.AbstractTaskController;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.access.DeclarationLinks;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.challenges.ChallengeAnswerForm;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows and records a scrutineer's notes on a case and the partnership's answers. */
@Path("p/{partnership}/cases/{reference}/scrutiny")
public class ScrutinyNotesController extends AbstractTaskController {

  @Inject EmailAvailability email;
  private static final String PANEL = "national-panel";
  private static final Control<Note> KIND =
      Control.choice(
          "note", List.of(Note.values()), ScrutinyNotesPage::code, "Select the type of note");
  private static final Control<String> TEXT = text("text").required("Enter the note");

  private static final Control<String> PANEL_REVIEW =
      Control.text("review").required("Select the review");
  private static final Control<String> PANEL_REASONS =
      text("reason").required("Enter the national Panel’s reasons");

  @GET
  public Response read(@QueryParam("note") @Nullable String kind) {
    return flow(openCase()).show(FormData.empty().with(KIND.name(), kind == null ? "" : kind));
  }

  /**
   * Adds a note or the national Panel's disagreement, or answers a challenge and returns to the
   * page that showed it.
   */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(FormData data) {
    CaseView view = openCase();
    FormFlow flow = flow(view).reloading(() -> flow(openCase()));
    String here = CaseHeader.url(view.caller(), reference) + "/scrutiny";
    if (ChallengeAnswerForm.isSent(data)) {
      String next = DeclarationLinks.returnPath(view.caller(), data.text("next")).orElse(here);
      Supplier<Response> answer =
          () ->
              new ChallengeAnswerForm(caseService, user(), reference, email.hasServer())
                  .submit(flow, data, confirmation -> PageResponses.redirectTo(next, confirmation));
      // A challenge that is answered beside another form leads back to that form.
      return next.equals(CaseHeader.url(view.caller(), reference))
          ? thenNextTask(answer)
          : answer.get();
    }
    if (data.is("note", PANEL)) {
      return flow.controls(PANEL_REVIEW, PANEL_REASONS)
          .refusalAt("text", PANEL_REASONS.name())
          .submit(
              data,
              options ->
                  caseService.execute(
                      user(),
                      reference,
                      new ScrutinyCommand.RecordPanelDisagreement(
                          PANEL_REVIEW.get(data), PANEL_REASONS.get(data)),
                      options),
              CaseHeader.url(view.caller(), reference),
              FlashMessage.PANEL_DISAGREEMENT_RECORDED);
    }
    Map<String, ChallengeSubject> subjects =
        new ChallengeSubjects(view.assessment())
            .all().keySet().stream()
                .collect(Collectors.toMap(ScrutinyNotesPage::subjectCode, subject -> subject));
    Control<String> about =
        Control.text("about")
            .check(subjects::containsKey, "Select what you are challenging from the list");
    return flow.controls(KIND, about, TEXT)
        .submit(
            data,
            options ->
                caseService.execute(
                    user(),
                    reference,
                    new ScrutinyCommand.NoteScrutiny(
                        KIND.get(data), TEXT.get(data), about.find(data).map(subjects::get)),
                    options),
            here,
            FlashMessage.RECORDED);
  }

  private static Control<String> text(String name) {
    return Control.text(name)
        .check(
            text -> TextInput.length(text) <= FieldKind.LONGEST_NARRATIVE,
            "The text must be " + FieldKind.LONGEST_NARRATIVE + " characters or fewer");
  }

  private static FormFlow flow(CaseView view) {
    Page layout = CaseHeader.subpage(view, view.title() + ": scrutiny");
    return FormFlow.of("scrutiny/notes.vm", layout, form -> ScrutinyNotesPage.of(view));
  }
}
