package org.candour.application.common.sections;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Markup;
import org.candour.domain.form.TextInput;

/** The text of a report's section, in the format that its writer declared. */
public record ReportText(String source, Format format) {

  public static final ReportText EMPTY = plain("");

  /** How a source is read. */
  public enum Format {
    PLAIN,
    /** Paragraphs, subheadings, lists and tables only. */
    MARKDOWN;

    public static Format of(boolean markdown) {
      return markdown ? MARKDOWN : PLAIN;
    }
  }

  public static ReportText plain(String source) {
    return new ReportText(source, Format.PLAIN);
  }

  public static ReportText markdown(String source) {
    return new ReportText(source, Format.MARKDOWN);
  }

  /** Returns typed text as it is saved, with pasted bullets, symbols and tabs converted. */
  public static ReportText entered(String typed, Format format) {
    return EnteredText.read(typed, format);
  }

  /** Returns a text of an entry, in the format that the entry's answers declare. */
  public static ReportText stored(String source, Map<String, Value> answers) {
    return new ReportText(source, Format.of(Markup.isDeclaredIn(answers)));
  }

  /** Returns the answers that store it under a key. */
  public Map<String, Value> toAnswers(String key) {
    return format == Format.PLAIN
        ? Map.of(key, new Value.Text(source))
        : Map.of(key, new Value.Text(source), Markup.FORMAT, Markup.MARKDOWN);
  }

  /** Returns what a save leaves. Text that comes back as it was read, in either format, is kept. */
  public ReportText revised(String typed, boolean markdown) {
    return normalise(typed).equals(normalise(markdown ? asMarkdown() : asPlain()))
        ? this
        : entered(typed, Format.of(markdown));
  }

  /** Returns it for an answer outside the report, which has no format and cannot hold tabs. */
  public String asAnswer() {
    return format == Format.PLAIN ? source : Markup.readable(source);
  }

  public boolean isEmpty() {
    return source.isEmpty();
  }

  public List<Passage> passages() {
    return format == Format.PLAIN ? PlainFormat.read(source) : MarkdownReader.read(source);
  }

  /** Returns it as the editor shows it. */
  public String asMarkdown() {
    return format == Format.PLAIN ? PlainFormat.toMarkdown(source) : source;
  }

  /** Returns it without markup. */
  public String asPlain() {
    return format == Format.PLAIN ? source : PlainFormat.fromMarkdown(source);
  }

  public ReportText map(UnaryOperator<String> change) {
    return new ReportText(change.apply(source), format);
  }

  /** Returns a label as a line of plain text that is read as a subheading. */
  public static String subheading(String label) {
    return PlainFormat.subheading(label);
  }

  /** Browsers send each line break as two characters. */
  public static String normalise(String text) {
    return TextInput.strip(text.replace("\r\n", "\n"));
  }
}
