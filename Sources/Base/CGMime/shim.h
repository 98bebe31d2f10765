#pragma once
#include <gmime/gmime.h>
#include <stdbool.h>

// GObject's casts are C macros, which Swift cannot call. These wrappers check the run-time type and return NULL on a
// mismatch, so a wrong cast is nil in Swift.

static inline GMimeMultipart *cgmime_as_multipart(GMimeObject *object) {
    return GMIME_IS_MULTIPART(object) ? (GMimeMultipart *)object : NULL;
}

static inline GMimeMessagePart *cgmime_as_message_part(GMimeObject *object) {
    return GMIME_IS_MESSAGE_PART(object) ? (GMimeMessagePart *)object : NULL;
}

static inline GMimePart *cgmime_as_part(GMimeObject *object) {
    return GMIME_IS_PART(object) ? (GMimePart *)object : NULL;
}

static inline GMimeObject *cgmime_message_as_object(GMimeMessage *message) {
    return (GMimeObject *)message;
}

static inline InternetAddressMailbox *cgmime_as_mailbox(InternetAddress *address) {
    return INTERNET_ADDRESS_IS_MAILBOX(address) ? (InternetAddressMailbox *)address : NULL;
}

static inline InternetAddressGroup *cgmime_as_group(InternetAddress *address) {
    return INTERNET_ADDRESS_IS_GROUP(address) ? (InternetAddressGroup *)address : NULL;
}

// The bytes that a memory stream holds; they live as long as the stream.
static inline const guint8 *cgmime_memory_bytes(GMimeStream *stream, gsize *count) {
    GByteArray *array = GMIME_IS_STREAM_MEM(stream)
        ? g_mime_stream_mem_get_byte_array((GMimeStreamMem *)stream)
        : NULL;
    *count = array == NULL ? 0 : array->len;
    return array == NULL ? NULL : array->data;
}

// Releases any GObject. Swift imports the objects as distinct pointer types, so this takes an untyped pointer.
static inline void cgmime_unref(gpointer object) {
    if (object != NULL) g_object_unref(object);
}

// On failure, iconv_open returns (iconv_t)-1 rather than NULL.
static inline bool cgmime_iconv_is_open(GIConv converter) {
    return converter != (GIConv)-1;
}

// Sets the text as quoted-printable UTF-8, which every mail server accepts.
static inline GMimeObject *cgmime_text_part(const char *subtype, const char *text) {
    GMimeTextPart *part = g_mime_text_part_new_with_subtype(subtype);
    g_mime_text_part_set_charset(part, "utf-8");
    g_mime_text_part_set_text(part, text);
    g_mime_part_set_content_encoding((GMimePart *)part, GMIME_CONTENT_ENCODING_QUOTEDPRINTABLE);
    return (GMimeObject *)part;
}

// Creates a base64-encoded MIME part for a file. The bytes are copied.
static inline GMimeObject *cgmime_file_part(const char *name, const char *type, const guint8 *bytes, size_t count) {
    GMimePart *part = g_mime_part_new();
    GMimeContentType *parsed = g_mime_content_type_parse(NULL, type);
    GMimeStream *stream = g_mime_stream_mem_new_with_buffer((const char *)bytes, count);
    GMimeDataWrapper *content = g_mime_data_wrapper_new_with_stream(stream, GMIME_CONTENT_ENCODING_DEFAULT);
    g_mime_object_set_content_type((GMimeObject *)part, parsed);
    g_mime_part_set_content(part, content);
    g_mime_part_set_content_encoding(part, GMIME_CONTENT_ENCODING_BASE64);
    g_mime_part_set_filename(part, name);
    g_object_unref(parsed);
    g_object_unref(stream);
    g_object_unref(content);
    return (GMimeObject *)part;
}

// Combines MIME parts into a multipart, taking ownership of the caller's references. A single part is returned
// unchanged.
static inline GMimeObject *cgmime_join(const char *subtype, GMimeObject *const *parts, long count) {
    if (count == 1) return parts[0];
    GMimeMultipart *whole = g_mime_multipart_new_with_subtype(subtype);
    for (long index = 0; index < count; index++) {
        g_mime_multipart_add(whole, parts[index]);
        g_object_unref(parts[index]);
    }
    return (GMimeObject *)whole;
}
