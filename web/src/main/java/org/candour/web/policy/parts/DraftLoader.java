package org.candour.web.policy.parts;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.RedirectionException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import java.net.URI;
import java.time.InstantSource;
import java.util.function.Function;
import org.candour.application.Casework;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.policy.DraftView;
import org.candour.config.UploadContext;
import org.candour.config.form.ParsedDraft;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.PageCallerResolver;

/** Loads and parses the open draft for the business unit. */
@ApplicationScoped
public class DraftLoader {
  @Inject PageCallerResolver callers;
  @Inject Casework casework;
  @Inject InstantSource clock;

  /** Loads the draft. If there is none, redirects to the page that starts one. */
  public OpenDraft open(String partnership, SecurityContext security) {
    return open(
        partnership,
        security,
        caller ->
            new RedirectionException(Response.Status.SEE_OTHER, URI.create(OpenDraft.url(caller))));
  }

  /**
   * Loads the draft for editing one section. If there is none, redirects to a page that starts one
   * and continues to that section.
   */
  OpenDraft open(String partnership, SecurityContext security, SectionEditRequest request) {
    return open(
        partnership,
        security,
        caller ->
            new RedirectionException(
                Response.Status.SEE_OTHER,
                URI.create(request.startDraftUrl(OpenDraft.url(caller)))));
  }

  /**
   * Loads the draft for a form submission. If there is none, responds with 404, and the user is
   * shown their input.
   */
  public OpenDraft openForWrite(String partnership, SecurityContext security) {
    return open(partnership, security, caller -> new NotFoundException());
  }

  private OpenDraft open(
      String partnership,
      SecurityContext security,
      Function<Caller, WebApplicationException> none) {
    Caller caller = callers.requireCaller(partnership, security);
    if (!caller.inBusinessUnit()) {
      throw new NotFoundException();
    }
    DraftView draft = casework.drafts().open(caller.who()).orElseThrow(() -> none.apply(caller));
    return new OpenDraft(
        caller, draft, read(caller, draft.policy().text()), read(caller, base(caller, draft)));
  }

  /** Parses a policy text for this partnership as of today. */
  public ParsedDraft read(Caller caller, String yaml) {
    UploadContext upload =
        UploadContext.to(caller.who().partnership(), LondonTime.dayOf(clock.instant()));
    return ParsedDraft.of(yaml, upload);
  }

  private String base(Caller caller, DraftView draft) {
    return casework.partnerships().frameworks(caller.who()).stream()
        .filter(storedFramework -> storedFramework.version() == draft.base())
        .map(StoredFramework::text)
        .map(text -> text.utf8())
        .findFirst()
        .orElse("");
  }
}
