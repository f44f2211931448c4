package org.candour.web.policy.parts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.casework.Casework;
import org.candour.config.defect.Defect;
import org.candour.config.form.Manuscript;
import org.candour.config.form.TakenOut;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.meetings.CalledMeetings;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.Pages;

/** Removes a section from the policy, after showing what refers to it. */
@Path("p/{partnership}/policy/draft/removal")
@Controller
@RequestScoped
public class RemovalController {
  /** The owner code prefixes that work lists use for each kind of responsible party. */
  private static final Map<String, List<String>> OWNERS =
      Map.of(
          "bodies", List.of("body:", "chair:"),
          "posts", List.of("post:"),
          "agencies", List.of("agency:"),
          "tags", List.of("tag:"));

  @Inject DraftDoor door;
  @Inject DraftSaver saver;
  @Inject Casework casework;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  public Response ask(@Context UriInfo here, @Context SecurityContext security) {
    OpenDraft draft = door.open(partnership, security);
    return show(200, draft, new Submitted(here.getQueryParameters()).text("at"), List.of());
  }

  @POST
  public Response take(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    OpenDraft draft = door.toWrite(partnership, security);
    Submitted said = new Submitted(sent);
    String at = said.text("at");
    int seen = DraftSaver.seen(draft, said);
    Manuscript text = saver.text(draft, seen);
    if (!text.listed(at) && !text.layout().has(at)) {
      throw new NotFoundException();
    }
    return saver.save(
        draft,
        said,
        TakenOut.of(text, at).text(),
        revision -> draft.part(Manuscript.above(at), "") + "&saved=" + revision,
        (status, wrong) -> show(status, door.open(partnership, security), at, wrong));
  }

  private Response show(int status, OpenDraft draft, String at, List<FieldError> wrong) {
    Manuscript text =
        draft
            .read()
            .text()
            .filter(its -> !at.isEmpty() && its.layout().has(at))
            .orElseThrow(NotFoundException::new);
    TakenOut out = TakenOut.of(text, at);
    RemovalPage page =
        new RemovalPage(
            draft.home() + "/removal",
            PartPages.back(draft, at),
            at,
            draft.seen(draft.draft().draft().revision()),
            text.trail(Manuscript.above(at)),
            text.called(at),
            out.named().stream().map(defect -> named(draft, defect)).toList(),
            waiting(draft, at),
            meetings(draft, at),
            out.kept(),
            out.notes(),
            ErrorSummary.of(wrong));
    return pages.show(
        status, "policy/parts/removal.vm", draft.page("Take out").failing(!wrong.isEmpty()), page);
  }

  private static Link named(OpenDraft draft, Defect defect) {
    String where = draft.read().text().map(text -> text.trail(defect.place().path())).orElse("");
    return Link.to(
        where.isEmpty() ? draft.plain().says(defect) : where,
        draft.part(defect.place().path(), ""));
  }

  private List<Link> meetings(OpenDraft draft, String at) {
    return CalledMeetings.links(
        draft.caller(),
        casework.lists().meetings(draft.caller().who()),
        casework.now(),
        (body, day) -> at.equals("bodies." + body));
  }

  private List<Link> waiting(OpenDraft draft, String at) {
    String kind = at.contains(".") ? at.substring(0, at.indexOf('.')) : "";
    String id = at.substring(at.indexOf('.') + 1);
    if (!OWNERS.containsKey(kind) || id.contains(".")) {
      return List.of();
    }
    Set<String> codes =
        OWNERS.get(kind).stream()
            .map(code -> code + id)
            .collect(java.util.stream.Collectors.toSet());
    String cases = Addresses.of("p", draft.caller().who().partnership().value(), "cases") + "/";
    return casework.lists().owedBy(draft.caller().who(), codes).stream()
        .filter(row -> !row.reference().isEmpty())
        .map(
            row ->
                Link.to(
                    "Case " + row.reference() + ": " + row.stepName(),
                    cases + Addresses.encoded(row.reference())))
        .distinct() // A step may have several deadlines.
        .toList();
  }
}
