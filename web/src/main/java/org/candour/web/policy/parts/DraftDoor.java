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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.candour.casework.Casework;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.casework.store.StoredFramework;
import org.candour.config.Posted;
import org.candour.config.form.ReadDraft;
import org.candour.time.Civil;
import org.candour.web.shared.PageCallers;

/** Loads and parses the open draft for the business unit. */
@ApplicationScoped
public class DraftDoor {
  private static final int KEPT = 8;

  private record Text(Posted posted, String yaml) {}

  private final Map<Text, ReadDraft> texts =
      new LinkedHashMap<>(KEPT, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Text, ReadDraft> eldest) {
          return size() > KEPT;
        }
      };

  @Inject PageCallers callers;
  @Inject Casework casework;
  @Inject InstantSource clock;

  /** Loads the draft. If there is none, redirects to the page that starts one. */
  OpenDraft open(String partnership, SecurityContext security) {
    return open(
        partnership,
        security,
        caller ->
            new RedirectionException(
                Response.Status.SEE_OTHER, URI.create(OpenDraft.home(caller))));
  }

  /**
   * Loads the draft for editing one section. If there is none, redirects to a page that starts one
   * and continues to that section.
   */
  OpenDraft open(String partnership, SecurityContext security, AskedPart asking) {
    return open(
        partnership,
        security,
        caller ->
            new RedirectionException(
                Response.Status.SEE_OTHER, URI.create(asking.beginning(OpenDraft.home(caller)))));
  }

  /**
   * Loads the draft for a form submission. If there is none, responds with 404, and the user is
   * shown their input.
   */
  OpenDraft toWrite(String partnership, SecurityContext security) {
    return open(partnership, security, caller -> new NotFoundException());
  }

  private OpenDraft open(
      String partnership,
      SecurityContext security,
      Function<Caller, WebApplicationException> none) {
    Caller caller = callers.enter(partnership, security);
    if (!caller.runs()) {
      throw new NotFoundException();
    }
    DraftView draft = casework.drafts().open(caller.who()).orElseThrow(() -> none.apply(caller));
    return new OpenDraft(
        caller, draft, read(caller, draft.policy().text()), read(caller, base(caller, draft)));
  }

  /**
   * Parses a policy text for this partnership as of today. Results are kept in a small LRU cache,
   * because one page needs several.
   */
  ReadDraft read(Caller caller, String yaml) {
    Posted posted = Posted.to(caller.who().partnership(), Civil.dayOf(clock.instant()));
    synchronized (texts) {
      return texts.computeIfAbsent(new Text(posted, yaml), its -> ReadDraft.of(yaml, posted));
    }
  }

  private String base(Caller caller, DraftView draft) {
    return casework.partnerships().frameworks(caller.who()).stream()
        .filter(one -> one.version() == draft.base())
        .map(StoredFramework::text)
        .map(text -> text.utf8())
        .findFirst()
        .orElse("");
  }
}
