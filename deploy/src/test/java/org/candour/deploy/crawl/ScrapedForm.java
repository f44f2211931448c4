package org.candour.deploy.crawl;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A form scraped from a page and filled in: existing values stay, choices take their first option,
 * and empty fields get a few words or a date.
 *
 * @param action the path it is posted to
 * @param from the values with which the page was requested; their occurrences are replaced on
 *     submission
 * @param withFiles whether it accepts files
 */
record ScrapedForm(
    String action, List<Map.Entry<String, String>> fields, CrawlValues from, boolean withFiles)
    implements CrawlEndpoint.BodyTemplate {
  private static final String BOUNDARY = "the-next-part";

  private static final Pattern FORM = Pattern.compile("(?s)<form\\b([^>]*)>(.*?)</form>");
  private static final Pattern LINK = Pattern.compile("<a\\b[^>]* href=\"(/[^\"?#]*)[?]([^\"#]+)");
  private static final Pattern CONTROL =
      Pattern.compile(
          "(?s)<(input|button)\\b([^>]*)>|<select\\b([^>]*)>(.*?)</select>"
              + "|<textarea\\b([^>]*)>(.*?)</textarea>");
  private static final Pattern OPTION = Pattern.compile("<option\\b([^>]*)>");
  private static final Pattern ATTRIBUTE = Pattern.compile("([a-z-]+)(?:=\"([^\"]*)\")?");
  private static final List<String> CHOSEN_ALONE = List.of("radio", "checkbox");

  /** Returns every POST form on a page. */
  static List<ScrapedForm> on(String page, String address, CrawlValues from) {
    List<ScrapedForm> forms = new ArrayList<>();
    Matcher form = FORM.matcher(page);
    while (form.find()) {
      Map<String, String> formAttributes = attributes(form.group(1));
      if (formAttributes.getOrDefault("method", "get").equals("post")) {
        String action = formAttributes.getOrDefault("action", address);
        boolean withFiles =
            formAttributes.getOrDefault("enctype", "").equals("multipart/form-data");
        forms.add(
            new ScrapedForm(
                action.replaceFirst("[?].*", ""), fields(form.group(2)), from, withFiles));
      }
    }
    return forms;
  }

  /** Returns the query parameters used by links and forms, by target path. */
  static Map<String, Set<String>> queryParameters(String page, String address) {
    Map<String, Set<String>> all = new LinkedHashMap<>();
    Matcher link = LINK.matcher(page);
    while (link.find()) {
      for (String parameter : plain(link.group(2)).split("&", -1)) {
        all.computeIfAbsent(link.group(1), path -> new TreeSet<>())
            .add(parameter.replaceFirst("=.*", ""));
      }
    }
    Matcher form = FORM.matcher(page);
    while (form.find()) {
      Map<String, String> formAttributes = attributes(form.group(1));
      if (formAttributes.getOrDefault("method", "get").equals("get")) {
        Set<String> names =
            all.computeIfAbsent(
                formAttributes.getOrDefault("action", address), path -> new TreeSet<>());
        fields(form.group(2)).forEach(field -> names.add(field.getKey()));
      }
    }
    return all;
  }

  private static List<Map.Entry<String, String>> fields(String form) {
    Map<String, String> chosen = new LinkedHashMap<>();
    Matcher control = CONTROL.matcher(form);
    while (control.find()) {
      if (control.group(1) != null) {
        input(control.group(1), attributes(control.group(2)), chosen);
      } else if (control.group(3) != null) {
        chosen.put(attributes(control.group(3)).getOrDefault("name", ""), option(control.group(4)));
      } else {
        String text = control.group(6).strip();
        chosen.put(
            attributes(control.group(5)).getOrDefault("name", ""),
            text.isEmpty() ? "A few words." : plain(text));
      }
    }
    return List.copyOf(chosen.entrySet());
  }

  private static void input(
      String tag, Map<String, String> inputAttributes, Map<String, String> chosen) {
    String name = inputAttributes.getOrDefault("name", "");
    String type = tag.equals("button") ? "button" : inputAttributes.getOrDefault("type", "text");
    String value = plain(inputAttributes.getOrDefault("value", ""));
    boolean aside =
        type.equals("checkbox") && (name.matches(".*-(unknown|none)") || value.equals("unborn"));
    if (name.isEmpty() || (aside && !inputAttributes.containsKey("checked"))) {
      return;
    }
    if (CHOSEN_ALONE.contains(type) && inputAttributes.containsKey("checked")) {
      chosen.put(name, value);
    } else if (type.equals("text") && value.isEmpty()) {
      chosen.put(name, sampleText(name));
    } else {
      chosen.putIfAbsent(name, value);
    }
  }

  private static String sampleText(String name) {
    return switch (name.replaceAll(".*-", "")) {
      case "day", "month" -> "2";
      case "year" -> "2026";
      case "time" -> "10:00";
      default -> "A few words";
    };
  }

  private static String option(String options) {
    String first = "";
    Matcher option = OPTION.matcher(options);
    while (option.find()) {
      Map<String, String> optionAttributes = attributes(option.group(1));
      String value = plain(optionAttributes.getOrDefault("value", ""));
      if (optionAttributes.containsKey("selected")) {
        return value;
      }
      first = first.isEmpty() ? value : first;
    }
    return first;
  }

  private static Map<String, String> attributes(String tag) {
    Map<String, String> all = new LinkedHashMap<>();
    Matcher attribute = ATTRIBUTE.matcher(tag);
    while (attribute.find()) {
      all.put(attribute.group(1), attribute.group(2) == null ? "" : attribute.group(2));
    }
    return all;
  }

  private static String plain(String text) {
    return text.replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&");
  }

  /**
   * Scores how closely the form matches the page's requested values, because a page may have one
   * form for each of several items.
   */
  long relevance() {
    return fields.stream()
        .filter(
            f ->
                CrawlParameterKind.tenantNames().stream()
                    .anyMatch(name -> f.getValue().equals(from.byName().get(name))))
        .count();
  }

  boolean has(String name) {
    return fields.stream().anyMatch(field -> field.getKey().equals(name));
  }

  @Override
  public String type() {
    return withFiles
        ? "multipart/form-data; boundary=" + BOUNDARY
        : "application/x-www-form-urlencoded";
  }

  /**
   * Builds a multipart body with one part per field. The file field gets a short note as its file.
   */
  private String parts(CrawlValues values) {
    return fields.stream()
            .map(
                f ->
                    "--"
                        + BOUNDARY
                        + "\r\nContent-Disposition: form-data; name=\""
                        + f.getKey()
                        + (f.getKey().equals("files")
                            ? "\"; filename=\"Note.txt\"\r\n\r\nA note."
                            : "\"\r\n\r\n" + sent(f, values))
                        + "\r\n")
            .collect(Collectors.joining())
        + "--"
        + BOUNDARY
        + "--\r\n";
  }

  /**
   * The page's idempotency key is replaced by the one in the values, whichever tenant's that is.
   */
  @Override
  public String body(CrawlValues values, Set<String> besides) {
    return withFiles
        ? parts(values)
        : fields.stream()
            .map(
                f ->
                    CrawlEndpoint.encoded(substitute(f.getKey(), values))
                        + "="
                        + CrawlEndpoint.encoded(sent(f, values)))
            .collect(Collectors.joining("&"));
  }

  private String sent(Map.Entry<String, String> field, CrawlValues values) {
    return field.getKey().equals("key")
        ? values.of("a form", "Idempotency-Key")
        : value(field, values);
  }

  /**
   * Returns the field's value, using the value of the same name if that differs from the page's.
   */
  private String value(Map.Entry<String, String> field, CrawlValues values) {
    String name = field.getKey();
    String here = from.byName().get(name);
    String replacement = values.byName().get(name);
    return CrawlParameterKind.of(name) == CrawlParameterKind.COMMON
            || here == null
            || replacement == null
            || here.equals(replacement)
        ? substitute(field.getValue(), values)
        : replacement;
  }

  /**
   * Replaces the tenant's own values, in field values or field names, with the other values of the
   * same names.
   */
  private String substitute(String text, CrawlValues values) {
    for (String name : CrawlParameterKind.tenantNames()) {
      String own = from.byName().get(name);
      boolean names =
          CrawlParameterKind.of(name) == CrawlParameterKind.PERSON && text.endsWith("-" + own);
      if (own != null && values.byName().containsKey(name)) {
        if (text.equals(own)) {
          return values.byName().get(name);
        }
        if (names) {
          return text.substring(0, text.length() - own.length()) + values.byName().get(name);
        }
      }
    }
    return withoutForeignMarker(text, values);
  }

  /** A prefilled text must not store one tenant's marker word in another tenant's records. */
  private String withoutForeignMarker(String text, CrawlValues values) {
    return from.byName().get("partnership").equals(values.byName().get("partnership"))
        ? text
        : text.replace(from.byName().get("mark"), "word");
  }
}
