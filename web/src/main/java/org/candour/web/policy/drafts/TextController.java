package org.candour.web.policy.drafts;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.mvc.Controller;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.candour.casework.Casework;
import org.candour.casework.command.Command;
import org.candour.casework.command.Outcome;
import org.candour.casework.policy.DraftView;
import org.candour.casework.policy.OlderText;
import org.candour.casework.request.Caller;
import org.candour.casework.store.policy.DraftRow;
import org.candour.casework.store.policy.PolicyText;
import org.candour.edge.AtMost;
import org.candour.edge.Pace;
import org.candour.edge.Paced;
import org.candour.web.form.FieldError;
import org.candour.web.form.OutcomePage;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.policy.SeenRevision;
import org.candour.web.shared.Done;
import org.candour.web.shared.PageCallers;
import org.candour.web.shared.Pages;
import org.candour.web.upload.ChosenFile;
import org.candour.web.upload.TakesFile;

/** Edits the draft as YAML text: the policy, one section of it, or its examples. */
@Path("p/{partnership}/policy/draft/text")
@Controller
@RequestScoped
public class TextController {
  /** The body size limit: URL encoding can triple a text of a million characters. */
  private static final int WHOLE = 3 * 1024 * 1024 + 64 * 1024;

  @Inject Casework casework;
  @Inject PageCallers callers;
  @Inject Pages pages;

  @PathParam("partnership")
  String partnership = "";

  @GET
  @Paced(Pace.POLICY)
  public Response show(
      @QueryParam("what") @DefaultValue(DraftText.POLICY) String what,
      @QueryParam("part") @DefaultValue("") String part,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    DraftView draft = open(caller);
    DraftText text = new DraftText(what, part);
    return show(
        200,
        caller,
        text,
        draft.draft().revision(),
        text.of(draft.policy()).orElseThrow(NotFoundException::new),
        List.of(),
        List.of());
  }

  /** Saves text from the form field, or from an uploaded file in any supported encoding. */
  @POST
  @TakesFile
  @AtMost(WHOLE)
  @Paced(Pace.POLICY)
  public Response save(
      MultivaluedMap<String, String> sent,
      @Context HttpServletRequest http,
      @Context SecurityContext security) {
    Caller caller = callers.enter(partnership, security);
    DraftView draft = open(caller);
    Submitted said = new Submitted(sent);
    if (!said.is("by", FileText.FIELD)) {
      return write(caller, draft, said, Optional.ofNullable(sent.getFirst("text")).orElse(""));
    }
    FileText file = FileText.of(ChosenFile.of(http), draft.draft());
    DraftText what = what(said);
    String now = what.of(draft.policy()).orElseThrow(NotFoundException::new);
    if (!file.wrong().isEmpty()) {
      return show(422, caller, what, draft.draft().revision(), now, List.of(), file.wrong());
    }
    if (file.revision().isPresent()) {
      sent.putSingle("revision", Integer.toString(file.revision().get()));
      return save(caller, draft, said, file.text());
    }
    return older(
        caller,
        draft,
        said,
        file.text(),
        casework.drafts().older(caller.who(), draft, made(said, file.text())));
  }

  /** Saves the text, unless an outdated text was pasted over the one that the form showed. */
  private Response write(Caller caller, DraftView draft, Submitted said, String written) {
    Function<PolicyText, Optional<PolicyText>> made = made(said, written);
    Optional<OlderText> old =
        said.is(TextPage.ASKED, "yes")
            ? Optional.empty()
            : said.is(TextPage.KEEPS, FileText.FIELD)
                ? Optional.of(casework.drafts().older(caller.who(), draft, made))
                : casework.drafts().older(caller.who(), draft, shown(draft, said), made);
    return old.map(its -> older(caller, draft, said, written, its))
        .orElseGet(() -> save(caller, draft, said, written));
  }

  private static DraftText what(Submitted said) {
    return new DraftText(said.text("what"), said.text("part"));
  }

  /** Returns a function that puts the submitted text into a policy. */
  private static Function<PolicyText, Optional<PolicyText>> made(Submitted said, String written) {
    DraftText what = what(said);
    return one -> what.of(one).map(old -> what.with(DraftText.asWritten(written, old), one));
  }

  /** Returns the revision that the form showed. */
  private static int shown(DraftView draft, Submitted said) {
    return said.text("revision").isEmpty()
        ? draft.draft().revision()
        : SeenRevision.in(said.text("revision"), draft.draft());
  }

  /**
   * Handles a text whose base revision can only be inferred from its content, so that later edits
   * by others are not silently lost.
   */
  private Response older(
      Caller caller, DraftView draft, Submitted said, String written, OlderText old) {
    DraftText what = what(said);
    int newest = draft.draft().revision();
    List<ClashView> lacks =
        old.older() && !old.asks() && said.text(TextPage.KEEPS).isEmpty()
            ? lacks(draft, said, written, old)
            : List.of();
    if (!lacks.isEmpty()) {
      return show(
          409,
          caller,
          page(draft, caller, what, newest, written, lacks, List.of())
              .lacking(said.is("by", FileText.FIELD)));
    }
    if (!old.asks()) {
      return save(
          caller,
          said,
          new Written(draft.draft(), what, newest, written, old.policy()),
          old.older() ? Done.KEPT_BOTH : Done.DRAFTED);
    }
    String text = what.whole().of(old.policy()).orElse("");
    List<ClashView> undone = ClashView.undone(old, draft);
    return show(
        409,
        caller,
        page(draft, caller, what.whole(), newest, text, undone, List.of()).ofOldText());
  }

  /**
   * Returns the changes by others that the submitted text lacks, with the wording of both the draft
   * and the text.
   */
  private List<ClashView> lacks(DraftView draft, Submitted said, String written, OlderText old) {
    return made(said, written).apply(draft.policy()).stream()
        .flatMap(alone -> casework.versions().between(alone, old.policy()).stream())
        .map(one -> new ClashView(one.chapter(), one.is(), one.was()))
        .toList();
  }

  /**
   * A submitted edit.
   *
   * @param seen the revision that it was based on
   * @param text the text as submitted
   * @param mine the policy with the edit applied
   */
  private record Written(DraftRow draft, DraftText what, int seen, String text, PolicyText mine) {
    Command.ReviseDraft command() {
      return new Command.ReviseDraft(draft.id(), seen, mine.text(), mine.examples());
    }
  }

  private Response save(Caller caller, DraftView draft, Submitted said, String written) {
    DraftText what = what(said);
    int seen = shown(draft, said);
    PolicyText old =
        casework
            .drafts()
            .text(caller.who(), draft.draft().id(), seen)
            .orElseThrow(NotFoundException::new);
    String text = DraftText.asWritten(written, what.of(old).orElseThrow(NotFoundException::new));
    return save(
        caller,
        said,
        new Written(draft.draft(), what, seen, text, what.with(text, old)),
        Done.DRAFTED);
  }

  private Response save(Caller caller, Submitted said, Written written, Done saved) {
    DraftText what = written.what();
    Outcome<DraftView> outcome =
        casework.drafts().on(caller.who(), written.command(), TermsFields.terms(said));
    if (outcome instanceof Outcome.Changed<DraftView> it) {
      return show(
          409,
          caller,
          what.whole(),
          it.now().draft().revision(),
          what.whole().of(it.now().policy()).orElse(""),
          ClashView.all(
              it.now(),
              casework
                  .drafts()
                  .text(caller.who(), written.draft().id(), it.now().draft().revision())
                  .map(PolicyText::text)
                  .orElse("")),
          List.of());
    }
    return OutcomePage.of(
        outcome,
        done ->
            TextPage.defects(
                        caller, what.examples(), done.policy().text(), done.policy().examples())
                    .isEmpty()
                ? Pages.goTo(PolicyAddress.draft(caller), saved)
                : Pages.goTo(PolicyAddress.draft(caller) + "/text?what=" + what.what()),
        (status, reasons) ->
            show(
                status,
                caller,
                what,
                written.seen(),
                written.text(),
                List.of(),
                reasons.stream().map(reason -> FieldError.of(reason, "text")).toList()));
  }

  /** Loads the draft for users who may edit it. Others get 404 and can only compare versions. */
  private DraftView open(Caller caller) {
    return Optional.of(caller)
        .filter(Caller::runs)
        .flatMap(its -> casework.drafts().open(its.who()))
        .orElseThrow(NotFoundException::new);
  }

  private Response show(
      int status,
      Caller caller,
      DraftText what,
      int revision,
      String text,
      List<ClashView> clashes,
      List<FieldError> wrong) {
    return show(status, caller, page(open(caller), caller, what, revision, text, clashes, wrong));
  }

  private static TextPage page(
      DraftView draft,
      Caller caller,
      DraftText what,
      int revision,
      String text,
      List<ClashView> clashes,
      List<FieldError> wrong) {
    PolicyText policy = draft.policy();
    return TextPage.of(
        caller,
        what,
        SeenRevision.of(draft.draft(), revision),
        text,
        policy.text(),
        DraftText.parts(policy),
        clashes,
        wrong);
  }

  private Response show(int status, Caller caller, TextPage page) {
    boolean failing =
        page.older()
            || !page.wrong().isEmpty()
            || !page.clashes().isEmpty()
            || !page.defects().isEmpty();
    return pages.show(
        status,
        "policy/drafts/text.vm",
        PolicyAddress.belowDraft(caller, "Draft as text").failing(failing),
        page);
  }
}
