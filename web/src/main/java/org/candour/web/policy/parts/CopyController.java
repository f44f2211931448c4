package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.config.edit.Edit;
import org.candour.config.form.Manuscript;
import org.candour.config.form.Pick;
import org.candour.config.form.ReviewCopy;
import org.candour.config.form.Wrong;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Pages;

/** Adds a review type to the draft by copying an existing one. */
@Path("p/{partnership}/policy/draft/another-review")
@Controller
@RequestScoped
public class CopyController {
  private static final String LIKE = "like";
  private static final String NAME = "name";

  @Inject DraftDoor door;
  @Inject DraftSaver saver;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  /**
   * View model of the form.
   *
   * @param seen the draft revision that it is based on
   */
  public record CopyPage(
      String action, String back, String seen, List<FieldView> fields, ErrorSummary wrong) {}

  @GET
  public Response form(@Context SecurityContext security) {
    return show(200, door.open(partnership, security), Submitted.nothing(), List.of());
  }

  @POST
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    OpenDraft draft = door.toWrite(partnership, security);
    Submitted said = new Submitted(sent);
    Manuscript text = saver.text(draft, DraftSaver.seen(draft, said));
    List<Wrong> wrong = new ArrayList<>();
    if (!text.layout().has("reviews." + said.text(LIKE)) || said.text(LIKE).isEmpty()) {
      wrong.add(new Wrong(LIKE, "Choose the type of review that it is like"));
    }
    if (said.text(NAME).isEmpty()) {
      wrong.add(new Wrong(NAME, "Enter a name for it"));
    }
    if (!wrong.isEmpty()) {
      return show(
          422,
          draft,
          said,
          wrong.stream()
              .map(one -> FieldError.input(FieldView.id(one.name()), one.says()))
              .toList());
    }
    Edit.Add copy = ReviewCopy.of(text, said.text(LIKE), said.text(NAME));
    return saver.save(
        draft,
        said,
        copy.on(text.yaml()),
        revision -> draft.chapters() + "/review-" + copy.key().orElse(""),
        (status, against) -> show(status, door.open(partnership, security), said, against));
  }

  private Response show(int status, OpenDraft draft, Submitted said, List<FieldError> wrong) {
    List<Pick> reviews =
        draft
            .read()
            .text()
            .map(text -> text.lexicon().picks(List.of("reviews"), "", Map.of()))
            .orElse(List.of());
    FieldView.Maker maker =
        new FieldView.Maker(
            draft,
            "",
            Map.of(),
            said,
            wrong.stream().map(one -> new Wrong(one.control(), one.reason().says())).toList());
    CopyPage page =
        new CopyPage(
            draft.home() + "/another-review",
            draft.chapters(),
            draft.seen(draft.draft().draft().revision()),
            List.of(
                maker.given(LIKE, "radios", "Which one is it like?", reviews),
                maker.given(NAME, "text", "What is it called?", List.of())),
            ErrorSummary.of(wrong));
    return pages.show(
        status,
        "policy/parts/another.vm",
        draft.page("Add a type of review").failing(!wrong.isEmpty()),
        page);
  }
}
