package org.candour.web.common.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.domain.form.Option;

/**
 * One control, as the macros in {@code form/controls.vm} draw it. {@code web/docs/controls.md}
 * explains the settings.
 *
 * @param label text, or a block of markup
 */
public record ControlView(FormView form, String name, Object label, Map<String, Object> settings) {
  private static final Set<String> SETTINGS =
      Set.of(
          ("id value checked error hint hintId optional note subject size heading class labelClass"
                  + " groupClass groupId bare before after attributes type rows prefix time blank")
              .split(" "));

  /** One of the inputs of a date. */
  public record DatePart(
      String id, String name, String label, String value, int width, boolean numeric) {}

  public ControlView {
    if (!SETTINGS.containsAll(settings.keySet())) {
      throw new IllegalArgumentException("Unknown setting among " + settings.keySet());
    }
  }

  public String id() {
    return text("id", name);
  }

  public String value() {
    return settings.containsKey("value") ? text("value", "") : form.value(name);
  }

  public boolean checked() {
    return flag("checked");
  }

  public String error() {
    return text("error", form.error(id()));
  }

  public Object hint() {
    return settings.getOrDefault("hint", "");
  }

  public boolean hasHint() {
    return !hint().equals("");
  }

  public String hintId() {
    return text("hintId", id() + "-hint");
  }

  public String describedBy() {
    String hint = hasHint() ? hintId() : "";
    return error().isEmpty() ? hint : (hint + " " + id() + "-error").strip();
  }

  public boolean optional() {
    return flag("optional");
  }

  public boolean heading() {
    return flag("heading");
  }

  public boolean bare() {
    return flag("bare");
  }

  public String note() {
    return text("note", "");
  }

  public String subject() {
    return text("subject", "");
  }

  public String groupId() {
    return text("groupId", "");
  }

  public String prefix() {
    return text("prefix", "");
  }

  public String type() {
    return text("type", "text");
  }

  public String rows() {
    return text("rows", "3");
  }

  public Object before() {
    return settings.getOrDefault("before", "");
  }

  public Object after() {
    return settings.getOrDefault("after", "");
  }

  public Object attributes() {
    return settings.getOrDefault("attributes", Map.of());
  }

  public String extraClasses() {
    return text("class", "");
  }

  /** Returns the classes of a design system component, with its error state. */
  public String classes(String component) {
    return withErrorState(component) + spaced("class");
  }

  public String groupClasses() {
    return withErrorState("govuk-form-group") + spaced("groupClass");
  }

  public String labelClass() {
    return spaced("labelClass");
  }

  public String labelClasses(String component) {
    String size = text("size", "s");
    String modifier =
        switch (size) {
          case "plain" -> "";
          case "hidden" -> " govuk-visually-hidden";
          default -> " " + component + "--" + size;
        };
    return component + modifier + labelClass();
  }

  public List<DatePart> dateParts() {
    Question.Parts date =
        settings.get("value") instanceof Question.Parts given
            ? given
            : Question.Parts.of(name, form.data());
    List<DatePart> parts =
        List.of(
            new DatePart(id(), name + "-day", "Day", date.day(), 2, true),
            new DatePart(id() + "-month", name + "-month", "Month", date.month(), 3, false),
            new DatePart(id() + "-year", name + "-year", "Year", date.year(), 4, true),
            new DatePart(id() + "-time", name + "-time", "Time, if known", date.time(), 5, false));
    return flag("time") ? parts : parts.subList(0, 3);
  }

  /** Returns this control as one radio button or checkbox of a group, which shows the error. */
  public ControlView item(Object value) {
    Map<String, Object> own = new HashMap<>(settings);
    own.put("value", value);
    own.put("error", "");
    own.putIfAbsent("checked", form.data().all(name).contains(value.toString()));
    own.putIfAbsent("hintId", id() + "-item-hint");
    return new ControlView(form, name, label, own);
  }

  /** Returns the checkbox of a control that has only one. */
  public ControlView soleItem() {
    Map<String, Object> own = new HashMap<>(item(text("value", "yes")).settings());
    own.remove("class");
    own.put("hintId", hintId());
    own.put("error", error());
    return new ControlView(form, name, label, own);
  }

  /** Returns an item for each value and its label. */
  public List<ControlView> items(Map<String, String> labels) {
    return items(
        labels.entrySet().stream()
            .map(option -> pick(option.getKey(), option.getValue()))
            .toList());
  }

  /**
   * Returns an item for each {@link Option} or {@link Question.Pick}. The first has the control's
   * id, so that an error links to it.
   */
  public List<ControlView> items(List<?> options) {
    List<ControlView> items = new ArrayList<>();
    for (Object option : options) {
      Question.Pick pick =
          option instanceof Option offered
              ? pick(offered.id(), offered.label())
              : (Question.Pick) option;
      String id = items.isEmpty() ? id() : id() + "-" + (items.size() + 1);
      items.add(
          new ControlView(
              form,
              name,
              pick.label(),
              Map.of("id", id, "value", pick.value(), "checked", pick.picked(), "error", "")));
    }
    return items;
  }

  private Question.Pick pick(String code, String text) {
    boolean picked =
        settings.containsKey("value") ? value().equals(code) : form.data().all(name).contains(code);
    return new Question.Pick(code, text, picked);
  }

  private String withErrorState(String component) {
    return error().isEmpty() ? component : component + " " + component + "--error";
  }

  private String spaced(String setting) {
    return (" " + text(setting, "")).stripTrailing();
  }

  private String text(String setting, String otherwise) {
    return settings.getOrDefault(setting, otherwise).toString();
  }

  private boolean flag(String setting) {
    return Boolean.TRUE.equals(settings.get(setting));
  }
}
