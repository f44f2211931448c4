package org.candour.document.read.visible;

import com.openhtmltopdf.css.parser.property.Conversions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Resolves how the text of each HTML element is drawn. Nothing is fetched. */
public final class HtmlStyles {
  private static final long MOST_COMPARISONS = 10_000_000;
  private static final int LONGEST_SELECTOR = 100;
  private static final Pattern COMMENT = Pattern.compile("(?s)/\\*.*?(?:\\*/|\\z)|<!--|-->");
  private static final Pattern PIECE = Pattern.compile("\\G([^{}]*+)([{}])");
  private static final Pattern SELECTOR =
      Pattern.compile("[.#]?\\w[\\w-]*+(?:(?:\\s*>\\s*|\\s*)[.#]?\\w[\\w-]*+)*+");
  private static final Pattern COLOUR =
      Pattern.compile(
          "#(\\p{XDigit}{6}|\\p{XDigit}{3})|rgba?\\( *(\\d{1,3})[ ,]+(\\d{1,3})[ ,]+(\\d{1,3})|[a-z]+");
  private static final Pattern CLEAR = Pattern.compile("transparent|rgba\\(.*, *0\\)");
  private static final Pattern SIZE = Pattern.compile("(\\d{0,4}\\.?\\d{1,9})(pt|px|em|%|)");

  private static final Map<String, String> ATTRIBUTES =
      Map.of("color", "color", "bgcolor", "background", "face", "font-family");
  private static final Map<String, String> SYNONYMS =
      Map.of("background-color", "background", "text-decoration-line", "text-decoration");

  private record Rule(String selector, Map<String, String> declarations) {
    int specificity() {
      return selector.chars().map(c -> c == '#' ? 100 : c == '.' ? 10 : 0).sum()
          + (Character.isLetter(selector.charAt(0)) ? 1 : 0);
    }
  }

  private final IdentityHashMap<Element, Map<String, String>> declared = new IdentityHashMap<>();
  private final IdentityHashMap<Element, Appearance> looks = new IdentityHashMap<>();

  private HtmlStyles(Document page, List<Rule> rules) {
    List<Element> elements = page.getAllElements();
    for (Element element : elements) {
      ATTRIBUTES.forEach(
          (attribute, property) -> {
            if (element.hasAttr(attribute)) {
              declare(element, declarations(property + ":" + element.attr(attribute)));
            }
          });
    }
    for (Rule rule : rules) {
      page.select(rule.selector()).forEach(element -> declare(element, rule.declarations()));
    }
    for (Element element : elements) {
      declare(element, declarations(element.attr("style")));
      looks.put(element, resolve(element, looks.getOrDefault(element.parent(), Appearance.PLAIN)));
    }
  }

  /** Returns empty if the page has too many styles to resolve. */
  public static Optional<HtmlStyles> in(Document page) {
    List<Rule> rules = new ArrayList<>();
    page.select("style").forEach(sheet -> addRules(sheet.data(), rules));
    rules.sort(Comparator.comparingInt(Rule::specificity));
    long cost = rules.stream().mapToLong(rule -> 1 + rule.declarations().size() / 4).sum();
    return cost * page.getAllElements().size() > MOST_COMPARISONS
        ? Optional.empty()
        : Optional.of(new HtmlStyles(page, rules));
  }

  public Appearance of(Element element) {
    return looks.getOrDefault(element, Appearance.PLAIN);
  }

  /** Returns the element's own value of a property, in lower case; empty if it has none. */
  public String value(Element element, String property) {
    return declared.getOrDefault(element, Map.of()).getOrDefault(property, "");
  }

  private void declare(Element element, Map<String, String> declarations) {
    declared.computeIfAbsent(element, key -> new HashMap<>()).putAll(declarations);
  }

  /** Nested rules are for particular screens, and are passed over. */
  private static void addRules(String sheet, List<Rule> rules) {
    Matcher piece = PIECE.matcher(COMMENT.matcher(sheet).replaceAll(""));
    String selectors = "";
    int depth = 0;
    while (piece.find()) {
      if (piece.group(2).equals("{")) {
        selectors = depth++ == 0 ? piece.group(1) : "";
        continue;
      }
      Map<String, String> declarations = declarations(piece.group(1));
      for (String selector : selectors.split("[,;]", -1)) {
        String name = selector.strip();
        if (name.length() <= LONGEST_SELECTOR && SELECTOR.matcher(name).matches()) {
          rules.add(new Rule(name, declarations));
        }
      }
      selectors = "";
      depth = Math.max(0, depth - 1);
    }
  }

  private static Map<String, String> declarations(String style) {
    Map<String, String> found = new HashMap<>();
    for (String declaration : style.toLowerCase(Locale.ROOT).split(";", -1)) {
      String[] parts = declaration.replace("!important", "").split(":", 2);
      if (parts.length == 2) {
        String property = parts[0].strip();
        found.put(SYNONYMS.getOrDefault(property, property), parts[1].strip());
      }
    }
    return found;
  }

  private Appearance resolve(Element element, Appearance outer) {
    Optional<Integer> highlight = colour(value(element, "mso-highlight"));
    int paper = highlight.or(() -> colour(value(element, "background"))).orElse(outer.paper());
    // Word's automatic colour turns white on dark shading, but not under a highlight.
    String ink =
        highlight.isPresent() && !value(element, "mso-color-alt").isEmpty()
            ? "black"
            : value(element, "color");
    String font = value(element, "font-family").split(",", 2)[0].replaceAll("[\"']", "").strip();
    return new Appearance(
        outer.hidden() || isHidden(element),
        CLEAR.matcher(ink).matches()
            ? paper
            : colour(ink)
                .orElse(isAutomatic(element) ? Appearance.automaticInk(paper) : outer.ink()),
        paper,
        points(value(element, "font-size"), outer.points()),
        outer.struck()
            || List.of("s", "strike", "del").contains(element.normalName())
            || value(element, "text-decoration").contains("line-through")
            || value(element, "text-line-through").matches("single|double"),
        position(element, outer.position()),
        font.isEmpty() ? outer.font() : font);
  }

  /** Word 2013 writes no colour for automatic text. In other programs, no colour means black. */
  private boolean isAutomatic(Element element) {
    return element.nameIs("p")
        && element.className().startsWith("Mso")
        && element.parents().stream().allMatch(above -> value(above, "color").isEmpty());
  }

  private boolean isHidden(Element element) {
    return element.hasAttr("hidden")
        || value(element, "display").equals("none")
        || value(element, "visibility").matches("hidden|collapse")
        || value(element, "mso-hide").equals("all")
        || value(element, "opacity").matches("0|0?\\.0\\d*");
  }

  private Appearance.Position position(Element element, Appearance.Position outer) {
    String alignment = value(element, "vertical-align");
    if (element.nameIs("sup") || alignment.equals("super")) {
      return Appearance.Position.SUPERSCRIPT;
    }
    return element.nameIs("sub") || alignment.equals("sub") ? Appearance.Position.SUBSCRIPT : outer;
  }

  private static double points(String value, double outer) {
    Matcher size = SIZE.matcher(value);
    if (!size.matches()) {
      return outer;
    }
    return Double.parseDouble(size.group(1))
        * switch (size.group(2)) {
          case "pt" -> 1;
          case "em" -> outer;
          case "%" -> outer / 100;
          default -> 0.75;
        };
  }

  private static Optional<Integer> colour(String value) {
    Matcher colour = COLOUR.matcher(value.replace("windowtext", "black"));
    if (CLEAR.matcher(value).matches() || !colour.lookingAt()) {
      return Optional.empty();
    }
    String hex = colour.group(1);
    if (hex != null) {
      return Optional.of(
          Integer.parseInt(hex.length() == 3 ? hex.replaceAll("\\w", "$0$0") : hex, 16));
    }
    if (colour.group(2) != null) {
      return Optional.of(
          rgb(
              Integer.parseInt(colour.group(2)),
              Integer.parseInt(colour.group(3)),
              Integer.parseInt(colour.group(4))));
    }
    return Optional.ofNullable(Conversions.getColor(colour.group()))
        .map(named -> rgb(named.getRed(), named.getGreen(), named.getBlue()));
  }

  private static int rgb(int red, int green, int blue) {
    return (red << 16) | (green << 8) | blue;
  }
}
