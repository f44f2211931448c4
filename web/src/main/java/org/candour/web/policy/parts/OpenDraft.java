package org.candour.web.policy.parts;

import java.util.List;
import org.candour.application.policy.DraftView;
import org.candour.application.request.Caller;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.ParsedDraft;
import org.candour.config.prose.PlainPolicy;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.prose.PolicyChanges.Changed;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.policy.DraftRevisionToken;

/**
 * The open draft as loaded for the user who edits it, with the URLs of its pages.
 *
 * @param read its newest text, parsed
 * @param base the version against which its changes are shown
 */
public record OpenDraft(Caller caller, DraftView draft, ParsedDraft read, ParsedDraft base) {
  /** Returns the changes since the base version. */
  public List<Changed> changes() {
    return read.policy().isPresent() && base.policy().isPresent()
        ? PolicyChanges.between(base.policy().get(), read.policy().get()).all()
        : List.of();
  }

  PlainPolicy policy() {
    return read.policy().orElseThrow();
  }

  List<FrameworkError> frameworkErrors() {
    return read.frameworkErrors();
  }

  /** Returns the formatter that words validation messages without ids. */
  public FormErrorFormatter plainChecks() {
    return FormErrorFormatter.of(read, base);
  }

  /** Returns the revision token for a form. */
  public String revisionToken(int revision) {
    return DraftRevisionToken.of(draft.draft(), revision);
  }

  /** Returns the URL of the draft's overview. */
  public String url() {
    return url(caller);
  }

  static String url(Caller caller) {
    return Urls.of("p", caller.who().partnership().value(), "policy", "draft");
  }

  /** Returns the URL of a version awaiting approval. */
  String proposalUrl(int version) {
    return Urls.of(
        "p", caller.who().partnership().value(), "policy", "proposals", Integer.toString(version));
  }

  public String chaptersUrl() {
    return url() + "/chapters";
  }

  /** Returns the URL for editing a section. */
  public String sectionUrl(String at, String rule) {
    return url()
        + "/part?at="
        + Urls.encode(at)
        + (rule.isEmpty() ? "" : "&rule=" + Urls.encode(rule));
  }

  /** Returns the URL for adding an item to the list at a path. */
  public String addUrl(String at) {
    return sectionUrl(at, "") + "&add=yes";
  }

  public String removalUrl(String at) {
    return url() + "/removal?at=" + Urls.encode(at);
  }

  /** Returns the layout of a page below the draft. */
  public Page page(String title, Link... above) {
    Link[] all = new Link[above.length + 1];
    all[0] = Link.to("Draft", url());
    System.arraycopy(above, 0, all, 1, above.length);
    return Page.of(caller, MenuSection.POLICY, title).withBreadcrumbs(all);
  }
}
