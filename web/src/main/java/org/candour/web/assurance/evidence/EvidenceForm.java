package org.candour.web.assurance.evidence;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.assurance.evidence.AgeGroup;
import org.candour.application.assurance.evidence.EvidenceSelection;
import org.candour.application.assurance.evidence.EvidenceService;
import org.candour.application.assurance.evidence.FileReason;
import org.candour.application.common.request.Caller;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;
import org.candour.web.common.form.Control;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;

/**
 * The form that selects the evidence. Its answers hold no typed text, so they travel in the URL.
 */
public record EvidenceForm(String action, String progress, Map<String, String> themes) {
  /** Starts the name of the control that gives the reason for a file, whose id follows. */
  static final String INCLUDE = "include:";

  private static final String BOTH = "BOTH";
  private static final Control<LocalDate> FROM =
      Control.date("from", "The start date").required("Enter the start date");
  private static final Control<LocalDate> TO =
      Control.date("to", "The end date").required("Enter the end date");
  private static final Control<String> ABOUT =
      Control.choice("about", groups().keySet(), "Select children, adults or both");
  private static final Control<String> THEME = Control.text("theme");

  static String url(Caller caller) {
    return Urls.inPartnership(caller, "learning", "evidence");
  }

  static FormFlow flow(EvidenceService.Choices choices) {
    Caller caller = choices.caller();
    Map<String, String> themes = new LinkedHashMap<>();
    choices.themes().all().forEach(theme -> themes.put(theme.id(), theme.name()));
    return FormFlow.of(
            "evidence/choose.vm",
            layout(caller, "Download evidence"),
            form -> new EvidenceForm(url(caller) + "/download", url(caller) + "/progress", themes))
        .controls(FROM, TO, ABOUT, THEME);
  }

  static Page layout(Caller caller, String title) {
    return Page.of(caller, MenuSection.LEARNING, title)
        .withBreadcrumbs(Link.to("Learning", Urls.inPartnership(caller, "learning")));
  }

  /** Returns the answers in a URL. Without dates, they are for the last twelve months. */
  static FormData answers(FormData query, LocalDate today) {
    return query.after(FROM.name()).isEmpty() && query.after(TO.name()).isEmpty()
        ? fields(EvidenceSelection.yearTo(today)).with(THEME.name(), query.text(THEME.name()))
        : query;
  }

  static FormData fields(EvidenceSelection selection) {
    return FormData.empty()
        .with(FROM.name(), selection.from())
        .with(TO.name(), selection.to())
        .with(ABOUT.name(), selection.about().map(AgeGroup::name).orElse(BOTH))
        .with(THEME.name(), selection.theme().orElse(""));
  }

  static EvidenceSelection selection(FormData data) {
    return new EvidenceSelection(
        FROM.get(data),
        TO.get(data),
        ABOUT.find(data).filter(about -> !about.equals(BOTH)).map(AgeGroup::valueOf),
        THEME.find(data));
  }

  /** Returns the control of each file for which a reason was sent, by the file's id. */
  static Map<String, Control<FileReason>> reasons(FormData data) {
    return data.after(INCLUDE).stream()
        .filter(file -> !data.text(INCLUDE + file).isEmpty())
        .collect(
            Collectors.toMap(
                file -> file,
                file ->
                    Control.choice(
                        INCLUDE + file,
                        List.of(FileReason.values()),
                        FileReason::name,
                        "Select a reason from the list")));
  }

  private static Map<String, String> groups() {
    Map<String, String> groups = new LinkedHashMap<>();
    groups.put(BOTH, "Children and adults");
    Stream.of(AgeGroup.values()).forEach(group -> groups.put(group.name(), group.label()));
    return groups;
  }

  public Map<String, String> about() {
    return groups();
  }
}
