package org.candour.document.read.visible;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.xmlbeans.SchemaProperty;
import org.apache.xmlbeans.SchemaType;
import org.apache.xmlbeans.SchemaTypeLoaderException;

/** Writes each property that an OOXML schema type allows, with a range of values. */
final class SchemaValues {

  /**
   * Values for attributes that the schema leaves open, by "element/attribute:type". The first match
   * wins.
   */
  private static final List<List<String>> OPEN =
      List.of(
          // Word also stores what these resolve to, and LibreOffice reads only that.
          List.of(".*/(theme\\w+|\\w+[tT]heme):.*"),
          List.of("fldSimple/instr:.*", "HYPERLINK https://example.org"),
          List.of("sym/font:.*", "Symbol", "Wingdings"),
          List.of(
              "(rFonts|name|rFont)/.*:ST_(String|Xstring)", "Symbol", "Wingdings", "Courier New"),
          List.of("sym/char:.*", "F06D", "F0B3", "F0FC"),
          List.of(".*:ST_HexColor", "000000", "FFFFFF", "auto", "FAFAFA", "1F3864", "FFFF00"),
          List.of(".*/rgb:.*", "FF000000", "FFFFFFFF", "FFFAFAFA", "FF1F3864", "00FFFFFF"),
          List.of(".*/indexed:.*", "0", "1", "8", "9", "10", "64"),
          List.of(".*/theme:.*", "0", "1", "2", "3", "4"),
          List.of(".*/tint:.*", "1", "-1", "0.4"),
          List.of(".*/textRotation:.*", "90", "180"),
          List.of(".*:(ST_OnOff|boolean)", "1", "0"),
          List.of(".*:ST_HpsMeasure", "2", "12", "32"),
          List.of(".*:ST_SignedHpsMeasure", "8", "-8", "1"),
          List.of(".*:ST_TextScale", "1", "80", "150"),
          List.of(".*:ST_SignedTwipsMeasure", "20", "-100", "300"),
          List.of(".*:ST_(TwipsMeasure|MeasurementOrPercent)", "20", "1200"),
          List.of("sz/.*:double", "1", "6", "14"),
          List.of(".*:double", "0", "0.1", "20"),
          List.of(".*:ST_Lang", "cy-GB"),
          List.of(".*:ST_(String|XmlName)", "other"),
          List.of(
              ".*:(ST_DecimalNumber|ST_\\w*PointMeasure|ST_FontFamily|int|unsigned\\w+)",
              "1",
              "2"));

  /** Word gives these all their attributes, and LibreOffice depends on that. */
  private static final Set<String> WRITTEN_IN_FULL = Set.of("shd", "sym");

  /** Only the list of decorative borders is longer. */
  private static final int LONGEST_LIST = 70;

  private final String prefix;
  private final Random random;

  SchemaValues(String prefix, Random random) {
    this.prefix = prefix;
    this.random = random;
  }

  /** Returns the forms of each child element, by its name. */
  Map<String, List<String>> children(SchemaType type, String... except) {
    Map<String, List<String>> children = new LinkedHashMap<>();
    for (SchemaProperty child : type.getElementProperties()) {
      if (!List.of(except).contains(name(child))) {
        children.put(
            name(child),
            typeOf(child)
                .map(its -> elements(name(child), its))
                .orElse(List.of("<" + prefix + name(child) + "/>")));
      }
    }
    return children;
  }

  List<String> elements(String name, SchemaType type) {
    return attributes(name, type).stream().map(all -> "<" + prefix + name + all + "/>").toList();
  }

  /** Returns each value of each attribute, and then a few seeded pairs. */
  List<String> attributes(String element, SchemaType type, String... except) {
    Map<String, String> required = new TreeMap<>();
    List<Map.Entry<String, String>> settings = new ArrayList<>();
    for (SchemaProperty attribute : type.getAttributeProperties()) {
      if (!List.of(except).contains(name(attribute))) {
        List<String> values = values(element, attribute);
        values.forEach(value -> settings.add(Map.entry(name(attribute), value)));
        if ((attribute.getMinOccurs().signum() > 0 || WRITTEN_IN_FULL.contains(element))
            && !values.isEmpty()) {
          // Shading of the first kind, "nil", would switch off its other attributes.
          required.put(
              name(attribute),
              Stream.of("clear", "auto")
                  .filter(values::contains)
                  .findFirst()
                  .orElse(values.get(0)));
        }
      }
    }
    Set<String> forms = new LinkedHashSet<>();
    settings.forEach(setting -> forms.add(written(required, List.of(setting))));
    forms.add(written(required, List.of()));
    for (int pair = 0; pair < 12; pair++) {
      forms.add(written(required, some(settings, 2)));
    }
    return List.copyOf(forms);
  }

  private String written(Map<String, String> required, List<Map.Entry<String, String>> settings) {
    Map<String, String> all = new TreeMap<>(required);
    settings.forEach(setting -> all.put(setting.getKey(), setting.getValue()));
    return all.entrySet().stream()
        .map(each -> " " + prefix + each.getKey() + "='" + each.getValue() + "'")
        .collect(Collectors.joining());
  }

  private List<String> values(String element, SchemaProperty attribute) {
    return typeOf(attribute)
        .map(
            type -> {
              String key =
                  element
                      + "/"
                      + name(attribute)
                      + ":"
                      + (type.getName() == null ? "" : type.getName().getLocalPart());
              return OPEN.stream()
                  .filter(row -> key.matches(row.get(0)))
                  .findFirst()
                  .map(row -> row.subList(1, row.size()))
                  .orElseGet(() -> enumeration(type));
            })
        .orElse(List.of());
  }

  List<String> enumeration(SchemaType type) {
    List<String> all =
        Stream.ofNullable(type.getStringEnumEntries())
            .flatMap(Arrays::stream)
            .map(entry -> entry.getString())
            .toList();
    return all.size() > LONGEST_LIST ? some(all, 3) : all;
  }

  <T> List<T> some(Collection<T> all, int most) {
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, Math.min(most, all.size()));
  }

  <T> T one(Collection<T> all) {
    return some(all, 1).get(0);
  }

  private static String name(SchemaProperty property) {
    return property.getName().getLocalPart();
  }

  /** POI's schemas name every property, but lack the types of a few rare ones. */
  private static Optional<SchemaType> typeOf(SchemaProperty property) {
    try {
      return Optional.of(property.getType());
    } catch (SchemaTypeLoaderException notShipped) {
      return Optional.empty();
    }
  }
}
