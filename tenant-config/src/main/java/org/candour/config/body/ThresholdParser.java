package org.candour.config.body;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.quorum.Threshold;

/** Parses a threshold: {@code at least} or {@code more than} a number or a share. */
record ThresholdParser(FrameworkParseContext context) {
  private static final Pattern SHARE = Pattern.compile("([1-9][0-9]{0,2})/([1-9][0-9]{0,2})");

  Threshold bar(YamlSection section) {
    Optional<YamlNode.Text> more = section.optionalText("more than");
    Optional<YamlNode.Text> least =
        more.isPresent() ? section.optionalText("at least") : section.requiredText("at least");
    if (more.isPresent() && least.isPresent()) {
      context.report(least.get().location(), Kind.BAD_VALUE, "at least", "needed with “more than”");
    }
    return more.or(() -> least)
        .flatMap(text -> of(text, more.isPresent()))
        .orElse(Threshold.number(1));
  }

  /**
   * Returns whether the text is a share ({@code all}, {@code half} or a fraction) rather than a
   * number.
   */
  static boolean isShare(YamlNode.Text text) {
    return text.text().equals("all")
        || text.text().equals("half")
        || SHARE.matcher(text.text()).matches();
  }

  private Optional<Threshold> of(YamlNode.Text text, boolean more) {
    Optional<Threshold> bar = share(text.text(), more).or(() -> number(text.text(), more));
    if (bar.isEmpty()) {
      context.reportBadValue(text, "a whole number, or a share such as half or 2/3");
    }
    return bar;
  }

  private static Optional<Threshold> number(String text, boolean more) {
    return text.matches("[1-9][0-9]{0,3}")
        ? Optional.of(new Threshold(Integer.parseInt(text), 0, more))
        : Optional.empty();
  }

  private static Optional<Threshold> share(String text, boolean more) {
    String plain =
        switch (text) {
          case "half" -> "1/2";
          case "all" -> "1/1";
          default -> text;
        };
    Matcher matcher = SHARE.matcher(plain);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    int part = Integer.parseInt(matcher.group(1));
    int whole = Integer.parseInt(matcher.group(2));
    boolean valid = part < whole || (part == whole && !more);
    return valid ? Optional.of(new Threshold(part, whole, more)) : Optional.empty();
  }
}
