package org.candour.web.policy.parts;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.form.Manuscript;
import org.candour.config.form.PartWords;
import org.candour.config.form.Sheet;
import org.candour.config.form.Spot;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;

/**
 * Identifies the policy section that the user wants to edit, from the URL or a submitted form.
 *
 * @param at the document path that the sentence is derived from
 * @param rule the rule that the sentence is based on
 * @param adding whether something is to be added there
 * @param only whether the section itself is meant, and not a choice among several
 */
record AskedPart(String at, String rule, boolean adding, boolean only) {
  private static final String ADD = "~add";
  private static final String ONLY = "~only";

  static AskedPart of(Submitted said) {
    return new AskedPart(
        said.text("at"), said.text("rule"), said.is("add", "yes"), said.is("only", "yes"));
  }

  Spot spot(Manuscript text) {
    if (at.isEmpty()) {
      return new Spot(Spot.Look.LIST, "", "framework", "");
    }
    if (adding || only) {
      Optional<String> part = PartWords.part(at);
      return new Spot(part.isPresent() ? Spot.Look.FORM : Spot.Look.WORD, at, part.orElse(""), "");
    }
    return Spot.of(text, at, rule);
  }

  Sheet sheet(Manuscript text) {
    return Sheet.of(text, spot(text), adding);
  }

  /** Returns the request as hidden fields. */
  List<Submitted.Carried> carried() {
    return Stream.of(
            new Submitted.Carried("at", at),
            new Submitted.Carried("rule", rule),
            new Submitted.Carried("add", adding ? "yes" : ""),
            new Submitted.Carried("only", only ? "yes" : ""))
        .filter(one -> !one.value().isEmpty())
        .toList();
  }

  /**
   * Returns the form's action URL. A form submitted after the session expired is saved under that
   * URL alone, so the URL must identify the section.
   */
  String form(OpenDraft draft, Manuscript text) {
    Spot its = spot(text);
    // A limit within a step, or a key of a section, is located by the path of its sentence.
    boolean whole =
        !adding
            && its.look() == Spot.Look.FORM
            && its.focus().isEmpty()
            && !its.at().equals(Manuscript.above(at));
    String part = whole ? its.at() : at;
    boolean alone = only || (whole && !Spot.of(text, part, "").equals(its));
    String spot = part.replace(' ', '_').replaceAll("\\[(\\d+)]", "~$1");
    return draft.home()
        + "/part/"
        + (spot.matches("[A-Za-z0-9_.~-]+") ? spot : "-")
        + (adding ? ADD : alone ? ONLY : "");
  }

  /** Parses the last path segment of a form's action URL. */
  static AskedPart of(String spot) {
    boolean add = spot.endsWith(ADD);
    boolean one = spot.endsWith(ONLY);
    String at = add || one ? spot.substring(0, spot.lastIndexOf('~')) : spot;
    return new AskedPart(
        at.equals("-") ? "" : at.replace('_', ' ').replaceAll("~(\\d+)", "[$1]"), "", add, one);
  }

  /** Returns the URL that starts a draft and then continues to this section. */
  String beginning(String home) {
    return at.isEmpty()
        ? home
        : home + "?at=" + Addresses.encoded(at) + "&rule=" + Addresses.encoded(rule);
  }

  /** Returns the URL of this section's edit page. */
  String address(OpenDraft draft) {
    return draft.part(at, rule) + (adding ? "&add=yes" : "") + (only ? "&only=yes" : "");
  }
}
