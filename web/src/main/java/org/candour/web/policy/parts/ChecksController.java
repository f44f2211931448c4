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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.casework.Casework;
import org.candour.casework.command.Who;
import org.candour.casework.policy.VersionView;
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.form.ReadDraft;
import org.candour.config.published.DraftPolicies;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Link;
import org.candour.web.shared.Pages;

/** Shows the draft's validation errors, warnings and failing examples, each with its fix. */
@Path("p/{partnership}/policy/draft/checks")
@Controller
@RequestScoped
public class ChecksController {
  @Inject DraftDoor door;
  @Inject DraftSaver saver;
  @Inject ExamplePlayer player;
  @Inject Casework casework;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  @Paced(Pace.POLICY)
  public Response look(@Context SecurityContext security) {
    return show(200, door.open(partnership, security), List.of());
  }

  /** Applies one fix to a whole group of examples. */
  @POST
  @Paced(Pace.POLICY)
  public Response mend(MultivaluedMap<String, String> sent, @Context SecurityContext security) {
    OpenDraft draft = door.toWrite(partnership, security);
    Submitted said = new Submitted(sent);
    PolicyText policy = saver.policy(draft, DraftSaver.seen(draft, said));
    ExampleGroup.Asked asked =
        asked(draft, policy, ExamplePlayer.ANSWER).orElseThrow(NotFoundException::new);
    String examples = asked.mended(said.text("group"), said.text("mend"), said.text("instead"));
    if (examples.equals(policy.examples())) {
      return show(
          422,
          draft,
          List.of(
              FieldError.input(
                  "",
                  said.is("mend", "instead")
                      ? "Choose what takes its place"
                      : "These examples cannot be mended so. Choose another answer, or change the"
                          + " policy again.")));
    }
    return saver.save(
        draft,
        said,
        new PolicyText(policy.text(), examples),
        revision -> draft.home() + "/checks",
        (status, wrong) -> show(status, door.open(partnership, security), wrong));
  }

  /**
   * Returns the results of the examples, or empty while they are running or if they cannot be run.
   */
  private Optional<ExampleGroup.Asked> asked(
      OpenDraft draft, PolicyText policy, Duration patience) {
    ReadDraft read = door.read(draft.caller(), policy.text());
    return read.framework()
        .map(its -> DraftPolicies.held(its, casework.versions().since(draft.caller().who())))
        .flatMap(
            framework ->
                player
                    .faults(framework, read.examples(), policy, patience)
                    .map(
                        faults ->
                            new ExampleGroup.Asked(draft, framework, policy.examples(), faults)));
  }

  /** Returns what blocks the draft from being sent, apart from errors in its text. */
  private List<Link> stops(OpenDraft draft) {
    Who who = draft.caller().who();
    List<Link> stops = new ArrayList<>();
    if (casework.versions().changesNothing(who, draft.draft())) {
      stops.add(
          Link.to("It says the same as your policy. Change a sentence first.", draft.chapters()));
    }
    List<VersionView> versions = casework.versions().all(who);
    versions.stream()
        .filter(one -> one.version() == draft.draft().base())
        .filter(one -> one.stands() == VersionView.Stands.REPLACED)
        .forEach(
            one ->
                stops.add(
                    Link.to(
                        "Version "
                            + one.version()
                            + " is no longer in force, and it changes that one. Bring it up to"
                            + " date.",
                        draft.home())));
    versions.stream()
        .filter(one -> one.stands() == VersionView.Stands.WAITS)
        .forEach(
            one ->
                stops.add(
                    Link.to(
                        "Version "
                            + one.version()
                            + " waits for approval. Have it approved or returned first.",
                        draft.proposal(one.version()))));
    return stops;
  }

  private Response show(int status, OpenDraft draft, List<FieldError> wrong) {
    Optional<ExampleGroup.Asked> asked = asked(draft, draft.draft().policy(), ExamplePlayer.PAGE);
    return pages.show(
        status,
        "policy/parts/checks.vm",
        draft.page("What is wrong").failing(!wrong.isEmpty()),
        ChecksPage.of(
            draft,
            stops(draft),
            asked.isEmpty() && draft.read().framework().isPresent(),
            asked.map(ExampleGroup.Asked::all).orElse(List.of()),
            ErrorSummary.of(wrong)));
  }
}
