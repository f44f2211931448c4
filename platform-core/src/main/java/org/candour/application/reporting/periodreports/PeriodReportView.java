package org.candour.application.reporting.periodreports;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.common.sections.ReportText;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.common.sections.SectionedDocument;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.ReportPeriod;

/**
 * A report on a period, as one reader may see it.
 *
 * @param reference that of its matter; empty until it is started
 * @param asAt the day at whose end the figures stand
 * @param frozenOn when the figures were frozen, while it is with its approvers or approved
 * @param whole whether the reader sees every section, rather than only those that they write
 * @param brief the lead and key figures; empty for the author of a section
 * @param definitions the closing note on how its figures are counted; may be empty
 * @param gaps what cannot yet be evidenced
 * @param differences how the records have come to differ from the frozen figures
 */
public record PeriodReportView(
    Caller caller,
    ReviewType type,
    ReportPeriod period,
    Optional<String> reference,
    State state,
    boolean withdrawn,
    LocalDate asAt,
    Optional<LocalDate> frozenOn,
    boolean whole,
    boolean canEdit,
    Optional<ReportTable> brief,
    List<Section> sections,
    String definitions,
    List<Gap> gaps,
    List<String> differences) {

  /** How far a report has come. */
  public enum State {
    NOT_STARTED("Not started"),
    DRAFT("Draft"),
    AWAITING_APPROVAL("Awaiting approval"),
    APPROVED("Approved"),
    PUBLISHED("Published");

    private final String label;

    State(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  /**
   * One section.
   *
   * @param revision the sequence number of its latest edit, or 0
   * @param writerRole the role that usually writes it, if its writer held that role
   * @param request the request for it that is outstanding
   */
  public record Section(
      PeriodReportTemplate.Section template,
      int number,
      ReportText content,
      long revision,
      Optional<String> writtenBy,
      Optional<String> writerRole,
      Optional<Request> request,
      boolean canWrite,
      List<ReportTable> tables) {

    /** Returns its text without markup. */
    public String text() {
      return content.asPlain();
    }

    public String id() {
      return template.id();
    }

    public String heading() {
      return number + ". " + template.name();
    }

    /** Returns the line that names its writer, if the policy says whose section it is. */
    private Optional<Passage> byline() {
      return writtenBy
          .filter(name -> template.author().isPresent() && !content.isEmpty())
          .map(name -> new Passage.RunIn(name, writerRole.map(role -> ", " + role).orElse("")));
    }

    /** Returns the section as it is printed before its tables. */
    public SectionedDocument.Section printed(boolean draft) {
      SectionedDocument.Section printed =
          SectionedDocument.Section.headed(id(), heading())
              .withText(content)
              .with(byline().stream().toList());
      if (isMissing() && draft) {
        return printed.orElse(SectionedDocument.UNWRITTEN);
      }
      return printed;
    }

    public boolean isEmpty() {
      return content.isEmpty() && tables.stream().allMatch(ReportTable::isEmpty);
    }

    public boolean isMissing() {
      return !template.optional() && content.isEmpty();
    }
  }

  /** A request to write a section. */
  public record Request(PersonId author, String name, LocalDate due) {}

  /** Something that a section cannot yet show or say. */
  public record Gap(String section, String text, boolean blocking) {}

  public PeriodReportTemplate template() {
    return PeriodReportTemplate.of(type).orElseThrow();
  }

  public List<Passage> summary() {
    return brief.map(TablePassages::ofBrief).orElse(List.of());
  }

  boolean isYearly() {
    return period.months() == ReportPeriod.YEAR;
  }

  boolean isByScrutineer(Section section) {
    return section
        .template()
        .isForScrutineer(caller.framework().scrutinyPosts(), caller.framework().matterTypes());
  }

  public String title() {
    return type.name() + ", " + period.label();
  }

  public Optional<Section> section(String id) {
    return sections.stream().filter(section -> section.id().equals(id)).findFirst();
  }

  public Optional<ReportTable> table(String id) {
    return sections.stream()
        .flatMap(section -> section.tables().stream())
        .filter(table -> table.id().equals(id))
        .findFirst();
  }

  /** Returns a section's gaps. If it has to be written, that is the first. */
  public List<SectionGap> gapsIn(Section section) {
    List<SectionGap> found = new ArrayList<>();
    for (Gap gap : gaps) {
      if (gap.section().equals(section.id())) {
        found.add(new SectionGap(gap.text(), gap.blocking()));
      }
    }
    return found;
  }

  /** Whether the caller can write or request any section. */
  public boolean isBeingWritten() {
    return canRequest() || sections.stream().anyMatch(Section::canWrite);
  }

  /** Whether the caller can ask others to write sections. */
  public boolean canRequest() {
    return canEdit && reference.isPresent();
  }
}
