/**
 * Forms for editing the sections of a framework. The published schema defines the fields, and the
 * document supplies the options. May depend on the rest of the module, which must not depend on it.
 *
 * <p>{@code PolicySetting} lists the parts that have such a form; {@code config.builder} has the
 * rest. Each sentence of the plain-English policy records the path that it comes from. {@code
 * EditTarget} maps that path to a form, using the sentence's rule to choose among several parts,
 * and {@code FormFieldFactory} generates the fields. {@code FieldValidator} applies a submitted
 * change to the text and parses it, so an invalid value is never saved. {@code config.edit} then
 * changes only the bytes concerned.
 *
 * <ul>
 *   <li>A form writes only the values that changed, because an edit puts a folded text on one line.
 *   <li>A part with validation errors still has a form. A document that cannot be parsed has none.
 *   <li>Ids are generated from names and never change, because cases refer to them.
 *   <li>A shared rule is edited where it is defined.
 * </ul>
 */
@NullMarked
package org.candour.config.form;

import org.jspecify.annotations.NullMarked;
