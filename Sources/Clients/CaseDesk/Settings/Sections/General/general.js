// Behind a proxy, only the browser knows the address under which people reach the desk.
const address = document.querySelector("[data-origin]:not([aria-invalid])");
if (address?.value.endsWith(`//${location.host}`)) address.value = location.origin;
