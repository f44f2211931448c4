package org.candour.config.body;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.parser.FrameworkParseContext;
import org.candour.config.parser.KeywordSet;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.quorum.vote.Electorate;
import org.candour.domain.quorum.vote.Hurdle;
import org.candour.domain.quorum.vote.Hurdles;

/** Parses weighted voting: the weight of each seat and the thresholds that a vote must reach. */
record HurdleParser(FrameworkParseContext context, Set<String> seats) {

  Hurdles hurdles(YamlSection section, Electorate voters) {
    Map<String, Integer> weights = new LinkedHashMap<>();
    section
        .entries("weights", node -> section.text(node))
        .forEach((seat, text) -> text.ifPresent(t -> weights.put(seat(seat, t), weight(t))));
    List<Hurdle> hurdles = section.sections("hurdles", this::hurdle);
    if (hurdles.isEmpty()) {
      section.reportError(Kind.NO_PARTS, "hurdles");
    }
    return new Hurdles(
        voters,
        weights,
        KeywordSet.AMONG.of(section.requiredText("share is"), context.frameworkErrors()),
        hurdles);
  }

  private Hurdle hurdle(YamlSection section) {
    return new Hurdle(
        new ThresholdParser(context).bar(section),
        new SeatSelectorParser(context).seats(section),
        KeywordSet.COUNTED.of(section.requiredText("counts"), context.frameworkErrors()));
  }

  private String seat(String id, YamlNode.Text at) {
    if (!seats.contains(id)) {
      context.names().reportUnresolved("seat", new YamlNode.Text(at.location(), id), seats);
    }
    return id;
  }

  private int weight(YamlNode.Text text) {
    return context.wholeNumber(text, "0|[1-9][0-9]{0,3}", "a whole number from 0 to 9999");
  }
}
