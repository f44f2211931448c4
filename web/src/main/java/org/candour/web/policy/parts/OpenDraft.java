package org.candour.web.policy.parts;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.candour.application.common.request.Caller;
import org.candour.application.policy.DraftView;
import org.candour.config.builder.BuilderForm;
import org.candour.config.error.FrameworkError;
import org.candour.config.form.DefaultSource;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.NewSourceDocument;
import org.candour.config.form.ParsedDraft;
import org.candour.config.form.PolicySetting;
import org.candour.config.tree.PolicyPath;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormData;
import org.candour.web.policy.DraftRevisionToken;

/**
 * The open draft as loaded for the user who edits it, with the URLs of its pages.
 *
 * @param read its newest text, parsed
 * @param base the version against which its changes are shown
 */
public record OpenDraft(Caller caller, DraftView draft, ParsedDraft read, ParsedDraft base) {
  /** The field that names the page to return to after a change, relative to the draft. */
  public static final String BACK = "back";

  private static final Pattern RETURN_PAGE =
      Pattern.compile(
          "(pathway|part|chapters|overview/[a-z]+)(\\?at=([a-z0-9.-]|%20|%5B|%5D)+)?|build/[a-z][a-z0-9_.-]*");

  List<FrameworkError> frameworkErrors() {
    return read.draftErrors();
  }

  /** Returns the formatter that words validation messages without ids. */
  public FormErrorFormatter plainChecks() {
    return FormErrorFormatter.of(read, base);
  }

  /**
   * Returns a form's initial values with this draft's source for a new rule, if it asks for one.
   */
  public Map<String, List<String>> withDefaultSource(
      Map<String, List<String>> values, LocalDate today) {
    Map<String, List<String>> all = new LinkedHashMap<>(values);
    if (values.containsKey(NewSourceDocument.NAME)) {
      read.text()
          .ifPresent(policy -> all.putAll(DefaultSource.in(policy, publishedRules(), today)));
    }
    return all;
  }

  /** Returns whether this draft has a source for new rules, so that forms need not ask again. */
  public boolean hasSource() {
    return read.text()
        .filter(policy -> DefaultSource.isChosen(policy, publishedRules()))
        .isPresent();
  }

  private List<String> publishedRules() {
    return base.text().map(EditablePolicy::rules).orElse(List.of());
  }

  public int newestRevision() {
    return draft.draft().revision();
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
    return Urls.inPartnership(caller, "policy", "draft");
  }

  /** Returns the URL of a version awaiting approval. */
  String proposalUrl(int version) {
    return Urls.inPartnership(caller, "policy", "proposals", Integer.toString(version));
  }

  /** Returns the URL of the editor's first page. */
  public String chaptersUrl() {
    return url() + "/chapters";
  }

  String readingUrl() {
    return url() + "/read";
  }

  /**
   * Returns the named rows of a type of review, a panel or, for an empty path, the whole policy.
   */
  public List<Link> settingLinks(String section) {
    return read.text().stream()
        .flatMap(policy -> PolicySetting.in(policy, PolicyPath.of(section)).stream())
        .map(setting -> Link.to(setting.name(), sectionUrl(setting.path().text(), "")))
        .toList();
  }

  /** Returns the URL of the page from which the part at a path is reached. */
  String urlAbove(String at) {
    PolicyPath parent = PolicyPath.of(at).parent();
    return PolicySetting.containing(parent).isPresent()
        ? sectionUrl(parent.text(), "")
        : builderAround(parent).orElse(chaptersUrl());
  }

  /** Returns the URL of the nearest diagram, table or one-page form that contains a path. */
  Optional<String> builderAround(PolicyPath at) {
    return at.ancestry().stream().flatMap(path -> builderOf(path).stream()).findFirst();
  }

  private Optional<String> builderOf(PolicyPath at) {
    if (at.isPathway() || at.isStepList()) {
      return Optional.of(pathwayUrl(at.text()));
    }
    return switch (at.text()) {
      case "reviews" -> Optional.of(chaptersUrl());
      case "bodies" -> Optional.of(overviewUrl("panels"));
      case "ladders" -> Optional.of(overviewUrl("escalation"));
      default ->
          read.text()
              .filter(policy -> BuilderForm.exists(policy, at.text()))
              .map(policy -> builderUrl(at.text()));
    };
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

  /** Returns the URL of the diagram of the review type that contains a path. */
  public String pathwayUrl(String at) {
    return url()
        + "/pathway?at="
        + Urls.encode(at.replaceFirst("^(reviews\\.[^.]+|case duties).*", "$1"));
  }

  /** Returns the URL of the one-page form for a path. */
  public String builderUrl(String at) {
    return url() + "/build/" + Urls.encode(at.replace(' ', '_'));
  }

  /** Returns the URL of an overview table. */
  public String overviewUrl(String table) {
    return url() + "/overview/" + table;
  }

  /** Returns the value of {@link #BACK} for one of the draft's pages. */
  public String returnValue(String pageUrl) {
    return pageUrl.substring(url().length() + 1);
  }

  /** Adds the page to return to, to the URL of a form. */
  public String returningTo(String pageUrl, String formUrl) {
    return formUrl
        + (formUrl.contains("?") ? "&" : "?")
        + BACK
        + "="
        + Urls.encode(returnValue(pageUrl));
  }

  /** Returns the page that a form asked to return to, if it is one of the draft's. */
  public Optional<String> returnUrl(FormData formData) {
    return Optional.of(formData.text(BACK))
        .filter(RETURN_PAGE.asMatchPredicate())
        .map(page -> url() + "/" + page);
  }

  /** Adds the revision that was just saved, so that the page confirms it and offers to undo it. */
  public static String withSaved(String pageUrl, int revision) {
    return pageUrl + (pageUrl.contains("?") ? "&" : "?") + "saved=" + revision;
  }
}
