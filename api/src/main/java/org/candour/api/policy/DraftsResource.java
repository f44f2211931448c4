package org.candour.api.policy;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.candour.api.edge.ApiCallers;
import org.candour.api.edge.Settled;
import org.candour.api.edge.TermsOf;
import org.candour.api.json.BadInput;
import org.candour.api.json.Form;
import org.candour.api.json.JsonBody;
import org.candour.api.problem.Stopped;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Command.OnPolicy;
import org.candour.casework.command.Who;
import org.candour.casework.policy.AsideDraft;
import org.candour.casework.policy.DraftView;
import org.candour.casework.store.policy.PolicyText;
import org.candour.config.defect.Defects;
import org.candour.config.saved.SavedText;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;

/** REST endpoint for a partnership's policy drafts. Applies the same rules as the pages. */
@Path("partnerships/{partnership}/drafts")
@Produces(MediaType.APPLICATION_JSON)
@RequestScoped
public class DraftsResource {
  private static final String YAML = "application/yaml";
  private static final int LARGEST = 1024 * 1024;
  private static final Settled<DraftView> SETTLED =
      new Settled<>(DraftBody::of, draft -> Integer.toString(draft.draft().revision()));

  /** Parsers for the draft commands other than editing, by {@code do} value. */
  private static final Map<String, BiFunction<Form, String, OnPolicy>> ACTS =
      Map.of(
          "undo", DraftsResource::undo,
          "set-aside", (form, draft) -> new Command.SetDraftAside(draft),
          "throw-away",
              (form, draft) ->
                  new Command.ThrowAwayDrafts(
                      Map.of(
                          draft, form.optionalPlace("revision").map(Math::toIntExact).orElse(0))),
          "take-up", (form, draft) -> new Command.TakeUpDraft(draft),
          "update",
              (form, draft) ->
                  new Command.UpdateDraft(
                      draft, form.optionalOneOf("keeps", Map.of("ours", true, "theirs", false))));

  @Inject ApiCallers callers;
  @Inject Casework casework;

  @PathParam("partnership")
  String partnership = "";

  /** Lists all drafts, newest first. */
  @GET
  public DraftList all() {
    Who who = callers.in(partnership);
    callers.caller(partnership);
    Map<String, String> left =
        casework.drafts().aside(who).stream()
            .collect(Collectors.toMap(one -> one.draft().id(), AsideDraft::left));
    return new DraftList(
        casework.drafts().all(who).stream()
            .map(one -> DraftBody.DraftLine.of(one, left.getOrDefault(one.id(), "")))
            .toList());
  }

  /** Begin one, with the version in force, another, a template or a bundled update. */
  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  public Response begin(Form form, @Context HttpHeaders headers, @Context UriInfo here) {
    Who who = callers.in(partnership);
    Optional<Integer> version = form.optionalPlace("version").map(Math::toIntExact);
    Optional<String> template = form.optionalText("template");
    if (version.isPresent() && template.isPresent()) {
      form.fault("template", "cannot stand beside “version”.", "Send one of the two.");
    }
    Optional<Integer> bundled =
        form.optionalPlace("bundled").map(number -> (int) Math.min(number, Integer.MAX_VALUE));
    if (bundled.isPresent() && (version.isPresent() || template.isPresent())) {
      form.fault("bundled", "cannot be sent with “version” or “template”.", "Send only one.");
    }
    form.done();
    OnPolicy begin =
        template
            .<OnPolicy>map(Command.BeginWithTemplate::new)
            .or(() -> bundled.map(Command.BeginWithBundledVersion::new))
            .orElseGet(() -> new Command.BeginDraft(version, Optional.empty()));
    return SETTLED.created(
        casework.drafts().on(who, begin, new TermsOf(headers).now()),
        here,
        draft -> draft.draft().id());
  }

  /** Returns a draft with its text, validation errors and revisions. */
  @GET
  @Path("{draft}")
  @Paced(Pace.POLICY)
  public Response one(@PathParam("draft") String draft) {
    return SETTLED.ok(found(draft)).build();
  }

  /** Executes the command selected by {@code do}, such as undo, set aside or discard. */
  @POST
  @Path("{draft}")
  @Consumes(MediaType.APPLICATION_JSON)
  public Response act(@PathParam("draft") String draft, Form form, @Context HttpHeaders headers) {
    Who who = callers.in(partnership);
    found(draft); // a missing draft gives 404 before the body is validated
    OnPolicy command =
        form.oneOf(
                "do",
                ACTS,
                (rest, id) -> {
                  rest.anythingGoes();
                  return new Command.SetDraftAside(id);
                })
            .apply(form, draft);
    form.done();
    return SETTLED.answer(casework.drafts().on(who, command, new TermsOf(headers).now()));
  }

  /** Replaces the policy text, based on the revision in {@code If-Match}. */
  @PUT
  @Path("{draft}/text")
  @Consumes(YAML)
  @AtMost(LARGEST)
  @Paced(Pace.POLICY)
  public Response text(
      @PathParam("draft") String draft, byte[] yaml, @Context HttpHeaders headers) {
    return write(draft, headers, old -> new PolicyText(letters(yaml), old.examples()));
  }

  /** Replaces the examples, based on the revision in {@code If-Match}. */
  @PUT
  @Path("{draft}/examples")
  @Consumes(YAML)
  @AtMost(LARGEST)
  @Paced(Pace.POLICY)
  public Response examples(
      @PathParam("draft") String draft, byte[] yaml, @Context HttpHeaders headers) {
    return write(draft, headers, old -> new PolicyText(old.text(), letters(yaml)));
  }

  /** Submits a draft for approval. Its examples are run first. */
  @POST
  @Path("{draft}/proposal")
  @Consumes(MediaType.APPLICATION_JSON)
  @Paced(Pace.TRIAL)
  public Response send(@PathParam("draft") String draft, Form form, @Context HttpHeaders headers) {
    int revision = form.number("revision");
    LocalDate from = form.day("inForceFrom");
    String summary = form.narrative("summary");
    form.done();
    return VersionBody.answered(
        casework.versions(),
        callers.in(partnership),
        new Command.SendDraft(draft, revision, from, summary),
        new TermsOf(headers).now());
  }

  private static OnPolicy undo(Form form, String draft) {
    int revision = form.number("revision");
    return form.optionalPlace("upTo")
        .map(upTo -> (int) Math.min(upTo, Integer.MAX_VALUE))
        .<OnPolicy>map(upTo -> new Command.UndoUpTo(draft, revision, upTo))
        .orElseGet(() -> new Command.UndoRevision(draft, revision));
  }

  private Response write(String draft, HttpHeaders headers, UnaryOperator<PolicyText> change) {
    Who who = callers.in(partnership);
    found(draft);
    int seen = revision(new TermsOf(headers).seenTag());
    PolicyText old = casework.drafts().text(who, draft, seen).orElseThrow(DraftsResource::noSuch);
    PolicyText mine = change.apply(old);
    return SETTLED.answer(
        casework
            .drafts()
            .on(
                who,
                new Command.ReviseDraft(draft, seen, mine.text(), mine.examples()),
                new TermsOf(headers).now()));
  }

  /** Decodes uploaded YAML in any supported encoding, rejecting content that is not text. */
  static String letters(byte[] yaml) {
    SavedText.other(yaml)
        .ifPresent(
            other -> {
              throw BadInput.of("", "What was sent is " + other.called() + ". " + other.mend());
            });
    return SavedText.letters(yaml, new Defects())
        .filter(text -> text.indexOf('\0') < 0)
        .orElseThrow(() -> BadInput.of("", "What was sent is not text. Save it as plain text."));
  }

  private static int revision(String tag) {
    if (!tag.matches("[1-9][0-9]{0,5}")) {
      throw noSuch();
    }
    return Integer.parseInt(tag);
  }

  private static BadInput noSuch() {
    return BadInput.of(
        "If-Match", "“If-Match” takes the ETag of the draft that your text was made from.");
  }

  private DraftView found(String draft) {
    return casework.drafts().draft(callers.in(partnership), draft).orElseThrow(Stopped::notFound);
  }

  /** Drafts, newest first. */
  public record DraftList(List<DraftBody.DraftLine> drafts) implements JsonBody {}
}
