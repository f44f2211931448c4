package org.candour.application.cases.family;

import static org.candour.application.cases.family.GenogramSymbols.GREY;
import static org.candour.application.cases.family.GenogramSymbols.INK;
import static org.candour.application.cases.family.GenogramSymbols.NAVY;
import static org.candour.application.cases.family.GenogramSymbols.WHITE;
import static org.candour.application.cases.family.GenogramSymbols.line;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.cases.family.GenogramSymbols.Symbol;
import org.candour.document.write.drawing.Drawing;
import org.candour.domain.criteria.Value;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.family.Relationship;
import org.candour.engine.family.Sex;

/** Draws a family tree: the household's shading, then the lines, then the people. */
final class GenogramPainter {
  private static final int COLUMN_WIDTH = 148;

  private static final int SYMBOL_SIZE = 22;
  private static final int LINE_HEIGHT = 16;
  private static final int LINE_LENGTH = 17;
  private static final int MAX_LINES = 2;

  /** The space above a symbol, for the lines between partners who are not side by side. */
  private static final int HEADROOM = 18;

  /** The distance between horizontal lines that would otherwise overlap. */
  private static final int LANE = 11;

  private final GenogramPeople people;
  private final FamilyTree tree;
  private final GenogramLayout layout;
  private final LocalDate today;
  private final List<Drawing.Shape> shapes = new ArrayList<>();
  private final Set<Symbol> used = EnumSet.noneOf(Symbol.class);
  private final Map<FamilyTree.SiblingGroup, Integer> lanes = new HashMap<>();
  private final int[] rowTops;
  private final int[] rowBottoms;

  private record Caption(String text, boolean isName) {}

  GenogramPainter(GenogramPeople people, FamilyTree tree, LocalDate today) {
    this.people = people;
    this.tree = tree;
    this.today = today;
    layout = new GenogramLayout(people, tree);

    rowTops = new int[layout.rowCount()];
    rowBottoms = new int[layout.rowCount()];
    for (int row = 0; row < rowTops.length; row++) {
      rowTops[row] = (row == 0 ? 0 : rowBottoms[row - 1]) + LANE * assignLanes(row);
      int lines = inRow(row).mapToInt(member -> captions(member).size()).max().orElse(0);
      rowBottoms[row] = rowTops[row] + HEADROOM + 2 * SYMBOL_SIZE + LINE_HEIGHT * lines + 16;
    }
  }

  /** Draws the tree without a key, and adds the symbols that it uses to {@code key}. */
  Drawing paint(String description, Set<Symbol> key) {
    people.household(tree).forEach(this::shade);
    tree.couples().forEach(this::join);
    tree.siblingGroups().forEach(this::join);
    people.in(tree).forEach(this::draw);
    key.addAll(used);
    return new Drawing(
        pixels(layout.columnCount()), rowBottoms[rowBottoms.length - 1], description, shapes);
  }

  /** Gives the bar over each group of siblings a height at which it meets no other. */
  private int assignLanes(int row) {
    List<Integer> ends = new ArrayList<>();
    List<FamilyTree.SiblingGroup> groups =
        tree.siblingGroups().stream()
            .filter(group -> layout.row(group.children().get(0)) == row)
            .sorted(Comparator.comparingInt(group -> span(group).getMin()))
            .toList();
    for (FamilyTree.SiblingGroup group : groups) {
      int lane = 0;
      while (lane < ends.size() && ends.get(lane) + LANE > span(group).getMin()) {
        lane++;
      }
      if (lane == ends.size()) {
        ends.add(0);
      }
      ends.set(lane, span(group).getMax());
      lanes.put(group, lane);
    }
    return ends.size();
  }

  private IntSummaryStatistics span(FamilyTree.SiblingGroup group) {
    IntSummaryStatistics span = group.children().stream().mapToInt(this::x).summaryStatistics();
    if (!group.parents().isEmpty()) {
      span.accept(x(layout.descent(group)));
    }
    return span;
  }

  private void shade(FamilyMember member) {
    int row = layout.row(member.id());
    int x = x(member.id());
    used.add(Symbol.HOUSEHOLD);
    shapes.add(
        GenogramSymbols.household(
            x - COLUMN_WIDTH / 2,
            row == 0 ? 0 : rowBottoms[row - 1],
            x + COLUMN_WIDTH / 2,
            rowBottoms[row]));
  }

  private void join(FamilyTree.Couple couple) {
    int left = Math.min(x(couple.first()), x(couple.second()));
    int right = Math.max(x(couple.first()), x(couple.second()));
    int y = y(couple.first());
    int level = level(couple.first(), couple.second());
    boolean partners = couple.kind() == Relationship.Kind.PARTNER;
    int inset = level == y ? 0 : 10;
    shapes.add(
        line(
            partners,
            left + inset,
            y,
            left + inset,
            level,
            right - inset,
            level,
            right - inset,
            y));
    if (couple.kind() == Relationship.Kind.FORMER_PARTNER) {
      int slash = right - COLUMN_WIDTH / 2 + 22;
      shapes.add(line(false, slash - 5, level + 9, slash + 5, level - 9));
      used.add(Symbol.SEPARATED);
    } else {
      used.add(partners ? Symbol.PARTNERS : Symbol.COUPLE);
    }
  }

  /** Returns the height of the line between partners, which passes over anyone between them. */
  private int level(String person, String other) {
    long between = Math.round(Math.abs(layout.column(person) - layout.column(other))) - 1;
    int clearance = between % 2 == 1 ? 8 : 14;
    return between == 0 ? y(person) : y(person) - SYMBOL_SIZE - clearance;
  }

  private void join(FamilyTree.SiblingGroup group) {
    int bar = rowTops[layout.row(group.children().get(0))] - LANE * lanes.getOrDefault(group, 0);
    shapes.add(line(false, span(group).getMin() - 1, bar, span(group).getMax() + 1, bar));
    group.children().forEach(child -> shapes.add(line(false, x(child), bar, x(child), y(child))));
    List<String> parents = group.parents();
    if (!parents.isEmpty()) {
      int from =
          parents.size() == 2
              ? level(parents.get(0), parents.get(1))
              : belowCaptions(parents.get(0));
      int x = x(layout.descent(group));
      shapes.add(line(false, x, from, x, bar));
    }
    if (linesMayCross(group)) {
      IntStream descent =
          parents.isEmpty() ? IntStream.empty() : IntStream.of(x(layout.descent(group)));
      IntStream.concat(descent, group.children().stream().mapToInt(this::x))
          .forEach(x -> shapes.add(new Drawing.Circle(x, bar, 4, INK, Drawing.NONE)));
    }
  }

  /** Where the bars of a row overlap, dots tell a junction from a crossing. */
  private boolean linesMayCross(FamilyTree.SiblingGroup group) {
    int row = layout.row(group.children().get(0));
    return lanes.entrySet().stream()
        .anyMatch(
            lane -> lane.getValue() > 0 && layout.row(lane.getKey().children().get(0)) == row);
  }

  private int belowCaptions(String member) {
    int lines = people.member(member).map(found -> captions(found).size()).orElse(0);
    return y(member) + SYMBOL_SIZE + LINE_HEIGHT * lines + 10;
  }

  private void draw(FamilyMember member) {
    int x = x(member.id());
    int y = y(member.id());
    Symbol symbol = symbolOf(member);
    String fill = people.isReviewed(member.id()) ? NAVY : WHITE;
    String ink = people.isReviewed(member.id()) ? WHITE : INK;
    used.add(symbol);
    if (people.isReviewed(member.id())) {
      shapes.addAll(GenogramSymbols.draw(symbol, x, y, SYMBOL_SIZE + 4, WHITE, NAVY));
      shapes.addAll(GenogramSymbols.draw(symbol, x, y, SYMBOL_SIZE - 1, NAVY, Drawing.NONE));
    } else {
      shapes.addAll(GenogramSymbols.draw(symbol, x, y, SYMBOL_SIZE, fill, INK));
    }
    if (member.hasDied()) {
      used.add(Symbol.DIED);
      int reach =
          switch (symbol) {
            case MALE -> SYMBOL_SIZE;
            case FEMALE -> 15;
            default -> 11;
          };
      shapes.addAll(GenogramSymbols.draw(Symbol.DIED, x, y, reach, fill, ink));
    } else {
      member
          .shortAgeOn(today)
          .ifPresent(age -> shapes.add(new Drawing.Label(x, y + 5, age, 15, true, true, ink)));
    }
    int baseline = y + SYMBOL_SIZE + 4;
    for (Caption caption : captions(member)) {
      baseline += LINE_HEIGHT;
      shapes.add(
          new Drawing.Label(
              x,
              baseline,
              caption.text(),
              14,
              caption.isName(),
              true,
              caption.isName() ? INK : GREY));
    }
  }

  private static Symbol symbolOf(FamilyMember member) {
    if (member.isUnborn()) {
      return Symbol.PREGNANCY;
    }
    return switch (member.sex().orElse(Sex.OTHER)) {
      case MALE -> Symbol.MALE;
      case FEMALE -> Symbol.FEMALE;
      case OTHER -> Symbol.OTHER_SEX;
    };
  }

  private List<Caption> captions(FamilyMember member) {
    List<Caption> captions = new ArrayList<>();
    wrap(people.name(member)).forEach(text -> captions.add(new Caption(text, true)));
    String description =
        member.isUnborn() && member.born().isPresent()
            ? "Due " + member.born().get().displayText()
            : people.role(member, tree);
    wrap(description).forEach(text -> captions.add(new Caption(text, false)));
    member
        .diedOn()
        .flatMap(Value::knownDay)
        .ifPresent(died -> captions.add(new Caption("Died " + died.first().getYear(), false)));
    return captions;
  }

  /** Wraps text to the width of a column. The list of the family has anything that is cut. */
  private static List<String> wrap(String text) {
    List<String> lines = new ArrayList<>();
    for (String word : text.split("\\s+|(?<=-)", -1)) {
      String last = lines.isEmpty() ? "" : lines.get(lines.size() - 1);
      String joined = last + (last.endsWith("-") ? "" : " ") + word;
      if (lines.isEmpty() || (joined.length() > LINE_LENGTH && lines.size() < MAX_LINES)) {
        lines.add(word);
      } else {
        lines.set(lines.size() - 1, joined);
      }
    }
    return lines.stream().map(GenogramPainter::shorten).toList();
  }

  private static String shorten(String line) {
    return line.codePointCount(0, line.length()) <= LINE_LENGTH
        ? line
        : line.substring(0, line.offsetByCodePoints(0, LINE_LENGTH - 1)) + "…";
  }

  private Stream<FamilyMember> inRow(int row) {
    return people.in(tree).stream().filter(member -> layout.row(member.id()) == row);
  }

  private int x(String member) {
    return x(layout.column(member));
  }

  private static int x(double column) {
    return pixels(column + 0.5);
  }

  private int y(String member) {
    return rowTops[layout.row(member)] + HEADROOM + SYMBOL_SIZE;
  }

  private static int pixels(double columns) {
    return (int) Math.round(columns * COLUMN_WIDTH);
  }
}
