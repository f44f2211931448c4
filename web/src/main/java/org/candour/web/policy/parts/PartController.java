package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;
import org.candour.config.form.Manuscript;
import org.candour.config.form.PartForm;
import org.candour.config.form.Sent;
import org.candour.config.form.Sheet;
import org.candour.config.form.Spot;
import org.candour.config.form.Wrong;
import org.candour.edge.AtMost;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Pages;
import org.candour.web.shared.SentForm;

/**
 * Edits one section of the policy. Shows its form or a choice among several sections, and the
 * result of a change.
 */
@Path("p/{partnership}/policy/draft/part")
@Controller
@RequestScoped
public class PartController {
  @Inject DraftDoor door;
  @Inject DraftSaver saver;
  @Inject Pages pages;
  @Inject SavedPages saved;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response form(
      @QueryParam("saved") @DefaultValue("") String revision,
      @Context UriInfo here,
      @Context SecurityContext security) {
    AskedPart asking = AskedPart.of(new Submitted(here.getQueryParameters()));
    OpenDraft draft = door.open(partnership, security, asking);
    if (!revision.isEmpty()) {
      return pages.show(
          "policy/parts/saved.vm",
          draft.page("Your change has been saved"),
          saved.page(draft, asking, revision));
    }
    return form(draft, asking);
  }

  /** Shows the form when its action URL is requested. */
  @GET
  @Path("{spot}")
  public Response form(@PathParam("spot") String spot, @Context SecurityContext security) {
    return form(door.open(partnership, security), AskedPart.of(spot));
  }

  private Response form(OpenDraft draft, AskedPart asking) {
    Optional<Manuscript> text = draft.read().text();
    if (text.isEmpty()) {
      return Pages.goTo(draft.chapters());
    }
    Spot spot = asking.spot(text.get());
    return switch (spot.look()) {
      case LIST ->
          pages.show(
              "policy/parts/list.vm", draft.page("Which of these?"), ListPage.of(draft, spot));
      case TEXT_ONLY -> Pages.goTo(draft.home() + "/text");
      default ->
          show(
              200,
              draft,
              asking,
              SentFields.shown(asking.sheet(text.get()).shown()),
              draft.draft().draft().revision(),
              List.of());
    };
  }

  @POST
  @Path("{spot}")
  @AtMost(SentForm.NARRATIVES)
  public Response send(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    OpenDraft draft = door.toWrite(partnership, security);
    Submitted said = new Submitted(sent);
    AskedPart asking = AskedPart.of(said);
    int seen = DraftSaver.seen(draft, said);
    Manuscript text = saver.text(draft, seen);
    Optional<String> silence = PartForm.silence(asking.at());
    if (said.is("unset", "yes") && silence.isPresent()) {
      return saver.save(
          draft,
          said,
          new Edit.Put(asking.at(), silence.get()).on(text.yaml()),
          revision -> asking.address(draft) + "&saved=" + revision,
          (status, against) -> again(status, security, asking, said, against));
    }
    Sheet sheet = asking.sheet(text);
    SentFields typed = new SentFields(said);
    Sent fields = sheet.understood(typed);
    List<Wrong> wrong = new ArrayList<>(typed.wrong());
    wrong.addAll(sheet.wrong(fields));
    if (!wrong.isEmpty()) {
      return show(422, draft, asking, said, seen, errors(wrong));
    }
    List<Edit> edits = sheet.edits(fields);
    return edits.isEmpty()
        ? Pages.goTo(PartPages.back(draft, asking.at()))
        : saver.save(
            draft,
            said,
            Edits.on(text.yaml(), edits),
            revision -> asking.address(draft) + "&saved=" + revision,
            (status, against) -> again(status, security, asking, said, against));
  }

  /** Shows the form again against the newest revision, so that resubmitting succeeds. */
  private Response again(
      int status,
      SecurityContext security,
      AskedPart asking,
      Submitted said,
      List<FieldError> against) {
    OpenDraft now = door.open(partnership, security);
    return show(status, now, asking, said, now.draft().draft().revision(), against);
  }

  private static List<FieldError> errors(List<Wrong> wrong) {
    return wrong.stream()
        .map(one -> FieldError.input(FieldView.id(one.name()), one.says()))
        .toList();
  }

  private Response show(
      int status,
      OpenDraft draft,
      AskedPart asking,
      Submitted said,
      int seen,
      List<FieldError> wrong) {
    PartPage page = new PartPages(draft, asking, said, wrong).page(seen);
    return pages.show(
        status, "policy/parts/part.vm", draft.page(page.title()).failing(!wrong.isEmpty()), page);
  }
}
