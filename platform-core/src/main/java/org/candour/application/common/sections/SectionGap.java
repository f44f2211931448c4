package org.candour.application.common.sections;

/**
 * Something that a section of a report lacks.
 *
 * @param blocking whether it stops the report from being sent for sign-off
 */
public record SectionGap(String text, boolean blocking) {

  public static SectionGap unwritten(boolean required) {
    return new SectionGap("Not written", required);
  }

  public static SectionGap advice(String text) {
    return new SectionGap(text, false);
  }
}
