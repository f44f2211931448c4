package org.candour.config.form;

/**
 * An option in a policy form.
 *
 * @param value the value written to the document
 * @param group the option group, such as "Posts"; empty if the options are ungrouped
 */
public record PolicyFormOption(String value, String label, String group) {}
