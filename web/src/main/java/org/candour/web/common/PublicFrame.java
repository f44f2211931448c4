package org.candour.web.common;

/** The frame of a public page. Without a partnership, its name and link are empty. */
public record PublicFrame(String title, String partnership, String home) {}
