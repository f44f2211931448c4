package org.candour.web.common.savedforms;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.application.people.auth.SavedForm;
import org.candour.web.common.HtmlEscapingHandler;
import org.candour.web.common.form.FormBaseline;

/**
 * A page with saved input restored into its form.
 *
 * <p>Works on the rendered HTML, so every form is supported without code of its own. Labels and
 * hidden fields stay as rendered, except for the fingerprints of the values that the user
 * originally saw.
 *
 * @param placed whether the page contains the form
 * @param left saved texts that no longer have a field
 */
record RefilledForm(String page, boolean placed, List<String> left) {
  private static final Pattern FORM =
      Pattern.compile("<form\\b([^>]*)>(.*?)</form>", Pattern.DOTALL);
  private static final Pattern FIELD =
      Pattern.compile(
          "<input\\b([^>]*)>|<textarea\\b([^>]*)>(.*?)</textarea>|<select\\b([^>]*)>(.*?)</select>",
          Pattern.DOTALL);
  private static final Pattern OPTION = Pattern.compile("<option\\b([^>]*)>");
  private static final Pattern ATTRIBUTE = Pattern.compile("([a-z-]+)(?:=\"([^\"]*)\")?");
  private static final Set<String> SKIPPED_INPUT_TYPES =
      Set.of("hidden", "submit", "button", "file");

  /**
   * Hidden fields restored as submitted: the fingerprints of the values that the saved input was
   * based on, which may have changed since.
   */
  private static final Set<String> RESTORED_HIDDEN_FIELDS = Set.of("shown", FormBaseline.FIELD);

  private static final Set<String> TICKED = Set.of("radio", "checkbox");

  /**
   * Restores a saved form.
   *
   * @param here the page's URL, to which a form without an action posts
   */
  static RefilledForm of(String page, String here, SavedForm savedForm) {
    Filler filler = new Filler(savedForm.fields());
    String filled =
        FORM.matcher(page)
            .replaceAll(m -> Matcher.quoteReplacement(filler.form(m, here, savedForm)));
    return new RefilledForm(filled, filler.placed, filler.left());
  }

  /** Puts input into one form, whose hidden fields all stay as they are. */
  static RefilledForm ofFields(String form, Map<String, List<String>> input) {
    Map<String, List<String>> visible = new LinkedHashMap<>(input);
    visible
        .keySet()
        .removeIf(
            name ->
                name.equals(RawPostedForm.TITLE)
                    || form.contains("type=\"hidden\" name=\"" + name + "\""));
    Filler filler = new Filler(visible);
    return new RefilledForm(filler.fields(form), true, filler.left());
  }

  /** Returns whether the page has a form that posts to this URL. */
  static boolean containsForm(String page, String address) {
    return FORM.matcher(page)
        .results()
        .anyMatch(m -> postsTo(address, address, attributes(m.group(1))));
  }

  private static boolean postsTo(String address, String here, Map<String, String> form) {
    return "post".equals(form.get("method")) && form.getOrDefault("action", here).equals(address);
  }

  /** Fills one page and tracks which fields it has restored. */
  private static final class Filler {
    private final Map<String, List<String>> saved;
    private final Set<String> names = new HashSet<>();
    private final Map<String, Integer> times = new HashMap<>();
    private boolean placed;

    Filler(Map<String, List<String>> saved) {
      this.saved = saved;
    }

    List<String> left() {
      Map<String, List<String>> rest = new LinkedHashMap<>(saved);
      rest.keySet().removeAll(names);
      return FormInputRestorer.freeTexts(rest);
    }

    String form(MatchResult form, String here, SavedForm savedForm) {
      if (!postsTo(savedForm.address(), here, attributes(form.group(1)))) {
        return form.group();
      }
      placed = true;
      return "<form"
          + with(
              attributes(form.group(1)), "action", savedForm.address() + "?kept=" + savedForm.id())
          + ">"
          + fields(form.group(2))
          + "</form>";
    }

    String fields(String html) {
      return FIELD.matcher(html).replaceAll(m -> Matcher.quoteReplacement(field(m)));
    }

    private String field(MatchResult field) {
      if (field.group(1) != null) {
        return input(field.group(), attributes(field.group(1)));
      }
      return field.group(2) != null
          ? textarea(field.group(), field.group(2))
          : select(field.group(), field.group(4), field.group(5));
    }

    private String input(String tag, Map<String, String> attributes) {
      String name = attributes.getOrDefault("name", "");
      String type = attributes.getOrDefault("type", "text");
      if ((SKIPPED_INPUT_TYPES.contains(type) && !RESTORED_HIDDEN_FIELDS.contains(name))
          || (!saved.containsKey(name) && !"checkbox".equals(type))) {
        return tag;
      }
      names.add(name);
      return "<input"
          + (TICKED.contains(type)
              ? ticked(
                  attributes,
                  "checked",
                  savedValues(name).contains(attributes.getOrDefault("value", "on")))
              : with(attributes, "value", next(name)))
          + ">";
    }

    private String textarea(String whole, String attributes) {
      String name = attributes(attributes).getOrDefault("name", "");
      if (!saved.containsKey(name)) {
        return whole;
      }
      names.add(name);
      return "<textarea"
          + attributes
          + ">\n"
          + HtmlEscapingHandler.escape(next(name))
          + "</textarea>";
    }

    private String select(String whole, String attributes, String options) {
      String name = attributes(attributes).getOrDefault("name", "");
      if (!saved.containsKey(name)) {
        return whole;
      }
      names.add(name);
      String chosen =
          OPTION
              .matcher(options)
              .replaceAll(
                  m -> {
                    Map<String, String> optionAttributes = attributes(m.group(1));
                    boolean picked =
                        savedValues(name).contains(optionAttributes.getOrDefault("value", ""));
                    return Matcher.quoteReplacement(
                        "<option" + ticked(optionAttributes, "selected", picked) + ">");
                  });
      return "<select" + attributes + ">" + chosen + "</select>";
    }

    private List<String> savedValues(String name) {
      return saved.getOrDefault(name, List.of());
    }

    /** Returns the next saved value for the name, so that repeated fields are filled in order. */
    private String next(String name) {
      int time = times.merge(name, 1, Integer::sum) - 1;
      return time < savedValues(name).size() ? savedValues(name).get(time) : "";
    }
  }

  private static Map<String, String> attributes(String written) {
    Map<String, String> all = new LinkedHashMap<>();
    Matcher each = ATTRIBUTE.matcher(written);
    while (each.find()) {
      String value = each.group(2);
      all.put(each.group(1), value == null ? "" : unescaped(value));
    }
    return all;
  }

  private static String ticked(Map<String, String> attributes, String attribute, boolean on) {
    attributes.remove(attribute);
    return on ? with(attributes, attribute, "") : formatAttributes(attributes);
  }

  private static String with(Map<String, String> attributes, String attribute, String value) {
    attributes.put(attribute, value);
    return formatAttributes(attributes);
  }

  private static String formatAttributes(Map<String, String> attributes) {
    StringBuilder out = new StringBuilder();
    attributes.forEach(
        (name, value) ->
            out.append(' ')
                .append(name)
                .append("=\"")
                .append(HtmlEscapingHandler.escape(value))
                .append('"'));
    return out.toString();
  }

  private static String unescaped(String text) {
    return text.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&");
  }
}
