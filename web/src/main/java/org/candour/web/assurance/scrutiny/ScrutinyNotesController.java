package org.candour.web.assurance.scrutiny;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.candour.application.cases.CaseService;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.ScrutinyCommand;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.TextInput;
import org.candour.domain.journal.ScrutinyEvent.ScrutinyNoted.Note;
import org.candour.http.MaxBodySize;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.AbstractController;
import org.candour.web.common.FlashMessage;
import org.candour.web.common.Page;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.FormPage;
import org.candour.web.common.savedforms.FormBodyFilter;
import org.jspecify.annotations.Nullable;

/** Shows and records a scrutineer's notes on a case and the partnership's answers. */
@Path("p/{partnership}/cases/{reference}/scrutiny")
@Controller
@RequestScoped
public class ScrutinyNotesController extends AbstractController {
  private static final Control<Note> KIND =
      Control.choice(
          "note", List.of(Note.values()), ScrutinyNotesPage::code, "Select the type of note");
  private static final Control<String> TEXT = text("text").required("Enter the note");

  @Inject CaseService caseService;

  @GET
  public Response read(@QueryParam("done") @Nullable String done) {
    return flow(openCase(), FlashMessage.textFor(done)).show();
  }

  /** Adds a note, or answers the challenge whose sequence number is in the {@code place} field. */
  @POST
  @MaxBodySize(FormBodyFilter.NARRATIVES)
  public Response write(FormData data) {
    CaseView view = openCase();
    FormFlow flow = flow(view, "").reloading(() -> flow(openCase(), ""));
    String next = CaseHeader.url(view.caller(), reference) + "/scrutiny";
    String challenge = data.text("place");
    if (challenge.isEmpty()) {
      return flow.controls(KIND, TEXT)
          .submit(
              data,
              options ->
                  caseService.execute(
                      user(),
                      reference,
                      new ScrutinyCommand.NoteScrutiny(KIND.get(data), TEXT.get(data)),
                      options),
              next,
              FlashMessage.RECORDED);
    }
    Control<String> answer =
        text(ScrutinyNotesPage.answerField(challenge)).required("Enter the partnership’s response");
    return flow.check(sent -> checkSequence(challenge))
        .controls(answer)
        .refusalAt("text", answer.name())
        .submit(
            data,
            options ->
                caseService.execute(
                    user(),
                    reference,
                    new ScrutinyCommand.AnswerChallenge(
                        Long.parseLong(challenge), answer.get(data)),
                    options),
            next,
            FlashMessage.RECORDED);
  }

  /** The field is hidden, so its error links to no control. */
  private static List<FieldError> checkSequence(String challenge) {
    return challenge.matches("[0-9]{1,9}")
        ? List.of()
        : List.of(FieldError.input("", "That challenge is not part of this case"));
  }

  private static Control<String> text(String name) {
    return Control.text(name)
        .check(
            text -> TextInput.length(text) <= FieldKind.LONGEST_NARRATIVE,
            "The text must be " + FieldKind.LONGEST_NARRATIVE + " characters or fewer");
  }

  private static FormFlow flow(CaseView view, String banner) {
    Page layout = CaseHeader.subpage(view, view.title() + ": scrutiny").withBanner(banner);
    return FormFlow.of(
        form -> new FormPage("scrutiny/notes.vm", layout, ScrutinyNotesPage.of(view)));
  }
}
