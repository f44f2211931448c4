package org.candour.web.cases;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** One row of the timeline chart: a name of up to two lines, a bar and the due date. */
public record TimelineBar(
    String look,
    List<Label> name,
    Label status,
    int x,
    int y,
    int width,
    boolean done,
    int dueX,
    int middle) {
  private static final int HEIGHT = 18;
  private static final int MAX_LINE_LENGTH = 38;
  private static final int LINE = 18;

  public record Label(int y, String text) {}

  static TimelineBar of(Milestone m, TimelineScale scale, int top, LocalDate today) {
    LocalDate due = m.due().orElse(today);
    LocalDate from = m.opens().or(m::from).orElse(due);
    LocalDate to =
        m.met().orElse(m.badge().look() == org.candour.web.common.Badge.Look.OVER ? today : due);
    LocalDate begin = from.isAfter(to) ? to : from;
    List<Label> name = lines(m.name(), top + 16);
    int x = scale.x(begin);
    int middle = top + 12 + HEIGHT / 2;
    return new TimelineBar(
        m.badge().look().code(),
        name,
        new Label(top + 16 + name.size() * LINE, m.badge().text()),
        x,
        middle - HEIGHT / 2,
        Math.max(8, scale.x(to.plusDays(1)) - x),
        m.met().isPresent(),
        (scale.x(due) + scale.x(due.plusDays(1))) / 2,
        middle);
  }

  /** Wraps the name to at most two lines. The table shows it in full. */
  private static List<Label> lines(String text, int y) {
    List<Label> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : text.split(" ", -1)) {
      if (line.length() > 0 && line.length() + 1 + word.length() > MAX_LINE_LENGTH) {
        lines.add(new Label(y + lines.size() * LINE, line.toString()));
        line.setLength(0);
      }
      line.append(line.length() == 0 ? "" : " ").append(word);
    }
    lines.add(new Label(y + lines.size() * LINE, line.toString()));
    return lines.size() <= 2
        ? lines
        : List.of(lines.get(0), new Label(lines.get(1).y(), lines.get(1).text() + " …"));
  }
}
