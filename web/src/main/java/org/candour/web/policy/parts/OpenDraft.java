package org.candour.web.policy.parts;

import java.util.List;
import org.candour.casework.policy.DraftView;
import org.candour.casework.request.Caller;
import org.candour.config.defect.Defect;
import org.candour.config.form.PlainChecks;
import org.candour.config.form.ReadDraft;
import org.candour.config.plain.PlainPolicy;
import org.candour.config.plain.PolicyChanges;
import org.candour.config.plain.PolicyChanges.Changed;
import org.candour.web.policy.SeenRevision;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;
import org.candour.web.shared.MenuSection;
import org.candour.web.shared.Page;

/**
 * The open draft as loaded for the user who edits it, with the URLs of its pages.
 *
 * @param read its newest text, parsed
 * @param base the version against which its changes are shown
 */
record OpenDraft(Caller caller, DraftView draft, ReadDraft read, ReadDraft base) {
  /** Returns the changes since the base version. */
  List<Changed> changes() {
    return read.policy().isPresent() && base.policy().isPresent()
        ? PolicyChanges.between(base.policy().get(), read.policy().get()).all()
        : List.of();
  }

  PlainPolicy policy() {
    return read.policy().orElseThrow();
  }

  List<Defect> defects() {
    return read.defects();
  }

  /** Returns the formatter that words validation messages without ids. */
  PlainChecks plain() {
    return PlainChecks.of(read, base);
  }

  /** Returns the revision token for a form. */
  String seen(int revision) {
    return SeenRevision.of(draft.draft(), revision);
  }

  /** Returns the URL of the draft's overview. */
  String home() {
    return home(caller);
  }

  static String home(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "policy", "draft");
  }

  /** Returns the URL of a version awaiting approval. */
  String proposal(int version) {
    return Addresses.of(
        "p", caller.who().partnership().value(), "policy", "proposals", Integer.toString(version));
  }

  String chapters() {
    return home() + "/chapters";
  }

  /** Returns the URL for editing a section. */
  String part(String at, String rule) {
    return home()
        + "/part?at="
        + Addresses.encoded(at)
        + (rule.isEmpty() ? "" : "&rule=" + Addresses.encoded(rule));
  }

  /** Returns the URL for adding an item to the list at a path. */
  String adding(String at) {
    return part(at, "") + "&add=yes";
  }

  String removal(String at) {
    return home() + "/removal?at=" + Addresses.encoded(at);
  }

  /** Returns the layout of a page below the draft. */
  Page page(String title, Link... above) {
    Link[] all = new Link[above.length + 1];
    all[0] = Link.to("Draft", home());
    System.arraycopy(above, 0, all, 1, above.length);
    return Page.of(caller, MenuSection.POLICY, title).under(all);
  }
}
