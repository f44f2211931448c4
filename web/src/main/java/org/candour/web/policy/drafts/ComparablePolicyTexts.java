package org.candour.web.policy.drafts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.policy.DraftService;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.TemplateView;
import org.candour.application.policy.VersionService;
import org.candour.application.policy.VersionView;
import org.candour.web.common.Link;

/** Looks up the policy texts that can be compared: the draft, every version and the templates. */
record ComparablePolicyTexts(DraftService drafts, VersionService versions, Caller caller) {
  static final String DRAFT = "draft";

  /**
   * One comparable text.
   *
   * @param key its identifier in the URL: the version number, {@code draft} or the template's id
   * @param name its name for use within a sentence
   */
  record Text(String key, String name, PolicyText policy) {
    static Text of(TemplateView templateView) {
      return new Text(
          templateView.id(), "the template “" + templateView.name() + "”", templateView.policy());
    }

    static Optional<Text> of(VersionView versionView) {
      return versionView
          .policy()
          .map(
              policyText ->
                  new Text(
                      Integer.toString(versionView.version()),
                      "version " + versionView.version(),
                      policyText));
    }
  }

  /** Returns the text with the given key, or empty if there is none that the caller may see. */
  Optional<Text> of(String key) {
    if (key.equals(DRAFT)) {
      return open().map(draftView -> new Text(DRAFT, "the draft", draftView.policy()));
    }
    return key.matches("[0-9]{1,6}")
        ? versions.find(caller.user(), Integer.parseInt(key)).flatMap(Text::of)
        : drafts.template(caller.user(), key).map(Text::of);
  }

  private Optional<DraftView> open() {
    return drafts.open(caller.user());
  }

  /** Returns the draft, the versions (newest first) and then the templates. */
  List<Link> choices() {
    List<Link> choices = new ArrayList<>();
    open().ifPresent(draftView -> choices.add(Link.to("The draft", DRAFT)));
    versions.all(caller.user()).stream()
        .flatMap(versionView -> Text.of(versionView).stream())
        .forEach(text -> choices.add(Link.to("Version " + text.key(), text.key())));
    drafts.templates(caller.user()).forEach(templateView -> choices.add(choice(templateView)));
    return List.copyOf(choices);
  }

  private static Link choice(TemplateView templateView) {
    return Link.to(
        (templateView.begun() ? "The original template: " : "Template: ") + templateView.name(),
        templateView.id());
  }
}
