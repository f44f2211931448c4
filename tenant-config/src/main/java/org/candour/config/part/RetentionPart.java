package org.candour.config.part;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.tree.Node;
import org.candour.config.tree.Section;
import org.candour.pathway.Retention;
import org.candour.pathway.Retention.KeptFor;

/** Parses the retention period for each kind of record. */
public final class RetentionPart {
  private static final Pattern AMOUNT = Pattern.compile("([1-9][0-9]{0,2}) (year|month)s?");
  private static final String AN_AMOUNT = "years or months, such as 25 years or 18 months";
  private static final int YEAR = 12;

  private final PartContext known;

  public RetentionPart(PartContext known) {
    this.known = known;
  }

  public Retention retention(Section root) {
    return root.in("retention", this::read).orElse(Retention.notSet());
  }

  private Retention read(Section section) {
    return new Retention(
        section.items("cases").stream()
            .map(node -> Section.read(node, known.defects(), this::ofCases))
            .toList(),
        section.in("cases without a review", its -> kept(its, List.of())),
        section.in("meetings", its -> kept(its, List.of())),
        section.in("people", its -> kept(its, List.of())));
  }

  private KeptFor ofCases(Section section) {
    return kept(
        section,
        section.texts("reviews").stream().map(id -> known.names().check(Name.REVIEW, id)).toList());
  }

  private KeptFor kept(Section section, List<String> reviews) {
    int months = section.needed("kept for").flatMap(section::text).map(this::months).orElse(1);
    return new KeptFor(months, reviews, known.rules().of(section));
  }

  private int months(Node.Text text) {
    Matcher amount = AMOUNT.matcher(text.text());
    if (!amount.matches()) {
      known.defects().add(text.place(), Kind.BAD_VALUE, text.text(), AN_AMOUNT);
      return 1;
    }
    return Integer.parseInt(amount.group(1)) * (amount.group(2).equals("year") ? YEAR : 1);
  }
}
