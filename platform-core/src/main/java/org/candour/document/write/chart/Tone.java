package org.candour.document.write.chart;

import java.util.Locale;

/** A colour of the chart palette. Pages use its CSS class and pictures its RGB value. */
public enum Tone {
  NAVY("#0f385c", true),
  SKY("#8eb8dc", false),
  TEAL("#28a197", false),
  PLUM("#801650", true),
  AMBER("#c77700", false),
  RED("#b4260f", true),
  GREY("#484949", true),
  REST("#e3e5e6", false),

  WHITE("#ffffff", false),
  INK("#0b0c0c", true);

  private final String rgb;
  private final boolean dark;

  Tone(String rgb, boolean dark) {
    this.rgb = rgb;
    this.dark = dark;
  }

  String rgb() {
    return rgb;
  }

  String cssClass() {
    return "f-" + name().toLowerCase(Locale.ROOT);
  }

  /** Returns the colour of text that is readable on this one. */
  Tone contrast() {
    return dark ? WHITE : INK;
  }
}
